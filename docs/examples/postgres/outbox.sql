CREATE TABLE orders (id text PRIMARY KEY, status text NOT NULL);

CREATE TABLE outbox (
  id bigint PRIMARY KEY,
  topic text NOT NULL,
  key text NOT NULL,
  value text,
  headers jsonb
);
CREATE SEQUENCE outbox_id OWNED BY outbox.id;

-- A row gets its ID only when no other open transaction has a row with its key. So the IDs of one
-- key are in the order of their commits.
CREATE FUNCTION assign_outbox_id() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtextextended(NEW.key, 0));
  NEW.id := nextval('outbox_id');
  RETURN NEW;
END $$;

CREATE TRIGGER assign_id BEFORE INSERT ON outbox FOR EACH ROW EXECUTE FUNCTION assign_outbox_id();
