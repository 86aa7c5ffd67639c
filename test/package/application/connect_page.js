// A browser has no sockets, so this page posts the error that says which dialer to use.

import { connectCluster } from "kafka-wire";

connectCluster({ bootstrapServers: "localhost:9092" }).catch(({ message }) =>
  fetch("/result", { method: "POST", body: JSON.stringify(message) })
);
