// The configs of Kafka 4.4, as its `ConfigDef` objects define them. Each line has a name, a type
// with the valid values in parentheses, `=` and the default unless that is null, and `<` and the
// broker config that supplies the default. That has the same definition unless it has its own line,
// and is dynamic for a topic config and read-only for a group config.
//
// `!` marks a config that changes what clients see, but that the fake does not implement, so it can
// only have its default value. The option of the fake that takes its place follows, if there is one.

export const TOPIC_CONFIGS = `
cleanup.policy list(compact|delete) =delete <log.cleanup.policy
compression.gzip.level int =-1 <compression.gzip.level
compression.lz4.level int(1..17) =9 <compression.lz4.level
compression.type string(uncompressed|zstd|lz4|snappy|gzip|producer) =producer <compression.type
compression.zstd.level int(-131072..22) =3 <compression.zstd.level
delete.retention.ms long(0..) =86400000 <log.cleaner.delete.retention.ms
errors.deadletterqueue.group.enable boolean =false
file.delete.delay.ms long(0..) =60000 <log.segment.delete.delay.ms
flush.messages long(1..) =9223372036854775807 <log.flush.interval.messages
flush.ms long(0..) =9223372036854775807 <log.flush.interval.ms
follower.replication.throttled.replicas list =
index.interval.bytes int(0..) =4096 <log.index.interval.bytes
leader.replication.throttled.replicas list =
local.retention.bytes long(-2..) =-2 <log.local.retention.bytes
local.retention.ms long(-2..) =-2 <log.local.retention.ms
max.compaction.lag.ms long(1..) =9223372036854775807 <log.cleaner.max.compaction.lag.ms
max.decompressed.message.bytes int(1..2147483639) =2147483639 <max.decompressed.message.bytes
max.message.bytes int(0..) =1048588 <message.max.bytes
message.timestamp.after.max.ms long(0..) =3600000 <log.message.timestamp.after.max.ms
message.timestamp.before.max.ms long(0..) =9223372036854775807 <log.message.timestamp.before.max.ms
message.timestamp.type string(CreateTime|LogAppendTime) =CreateTime <log.message.timestamp.type
min.cleanable.dirty.ratio double(0..1) =0.5 <log.cleaner.min.cleanable.ratio
min.compaction.lag.ms long(0..) =0 <log.cleaner.min.compaction.lag.ms
min.insync.replicas int(1..) =1 <min.insync.replicas
preallocate boolean =false <log.preallocate
remote.copy.lag.bytes long(-1..) =-1 <log.remote.copy.lag.bytes
remote.copy.lag.ms long(-1..) =0 <log.remote.copy.lag.ms
remote.log.copy.disable boolean =false
remote.log.delete.on.disable boolean =false
remote.storage.enable boolean =false
retention.bytes long =-1 <log.retention.bytes
retention.ms long(-1..) =604800000 <log.retention.ms
segment.bytes int(1048576..) =1073741824 <log.segment.bytes
segment.index.bytes int(4..) =10485760 <log.index.size.max.bytes
segment.jitter.ms long(0..) =0 <log.roll.jitter.ms
segment.ms long(1..) =604800000 <log.roll.ms
unclean.leader.election.enable boolean =false <unclean.leader.election.enable
`;

export const GROUP_CONFIGS = `
consumer.assignment.interval.ms int(0..) =1000 <group.consumer.assignment.interval.ms
consumer.heartbeat.interval.ms int(1..) =5000 <group.consumer.heartbeat.interval.ms
consumer.session.timeout.ms int(1..) =45000 <group.consumer.session.timeout.ms
errors.deadletterqueue.copy.record.enable boolean =false
errors.deadletterqueue.topic.name string = !
share.assignment.interval.ms int(0..) =1000 <group.share.assignment.interval.ms
share.auto.offset.reset string =latest
share.delivery.count.limit int(2..) =5 <group.share.delivery.count.limit
share.heartbeat.interval.ms int(1..) =5000 <group.share.heartbeat.interval.ms
share.isolation.level string(read_committed|read_uncommitted) =read_uncommitted
share.partition.max.record.locks int(100..) =2000 <group.share.partition.max.record.locks
share.record.lock.duration.ms int(1000..) =30000 <group.share.record.lock.duration.ms
share.renew.acknowledge.enable boolean =true
share.session.timeout.ms int(1..) =45000 <group.share.session.timeout.ms
streams.assignment.interval.ms int(0..) =1000 <group.streams.assignment.interval.ms
streams.assignor.name string <group.streams.assignors
streams.heartbeat.interval.ms int(1..) =5000 <group.streams.heartbeat.interval.ms
streams.initial.rebalance.delay.ms int(0..) =3000 <group.streams.initial.rebalance.delay.ms
streams.num.standby.replicas int(0..) =0 <group.streams.num.standby.replicas
streams.rack.aware.assignment.tags list = <group.streams.rack.aware.assignment.tags
streams.session.timeout.ms int(1..) =45000 <group.streams.session.timeout.ms
`;

export const CLIENT_METRICS_CONFIGS = `
interval.ms int =300000
match list =
metrics list =
`;

/** The broker configs that a request can alter (KIP-226). */
export const DYNAMIC_BROKER_CONFIGS = `
background.threads int(1..) =10
config.providers list =
cordoned.log.dirs list = !
errors.deadletterqueue.auto.create.topics.enable boolean =false
errors.deadletterqueue.topic.name.prefix string =dlq.
follower.fetch.last.tiered.offset.enable boolean =false
group.consumer.assignment.interval.ms int(0..) =1000
group.coordinator.cached.buffer.max.bytes int(524288..) =1048588
group.share.assignment.interval.ms int(0..) =1000
group.streams.assignment.interval.ms int(0..) =1000
listener.security.protocol.map string =SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT !sasl
listeners list =PLAINTEXT://:9092 !port
log.cleaner.backoff.ms long(0..) =15000
log.cleaner.dedupe.buffer.size long =134217728
log.cleaner.io.buffer.load.factor double =0.9
log.cleaner.io.buffer.size int(0..) =524288
log.cleaner.io.max.bytes.per.second double =1.7976931348623157E308
log.cleaner.threads int(0..) =1
log.flush.interval.ms long
log.retention.ms long
log.roll.jitter.ms long
log.roll.ms long
max.connection.creation.rate int(0..) =2147483647
max.connections int(0..) =2147483647 !
max.connections.per.ip int(0..) =2147483647 !
max.connections.per.ip.overrides string = !
metric.reporters list =org.apache.kafka.common.metrics.JmxReporter
num.io.threads int(1..) =8
num.network.threads int(1..) =3
num.recovery.threads.per.data.dir int(1..) =2
num.replica.fetchers int(1..) =1
principal.builder.class class =org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder !
producer.id.expiration.ms int(1..) =86400000
remote.fetch.max.wait.ms int(1..) =500
remote.list.offsets.request.timeout.ms long(1..) =30000
remote.log.index.file.cache.total.size.bytes long(1..) =1073741824
remote.log.manager.copier.thread.pool.size int(1..) =10
remote.log.manager.copy.max.bytes.per.second long(1..) =9223372036854775807
remote.log.manager.expiration.thread.pool.size int(1..) =10
remote.log.manager.fetch.max.bytes.per.second long(1..) =9223372036854775807
remote.log.manager.follower.thread.pool.size int(1..) =2
remote.log.reader.threads int(1..) =10
sasl.enabled.mechanisms list =GSSAPI !sasl
sasl.jaas.config password !sasl
sasl.kerberos.kinit.cmd string =/usr/bin/kinit
sasl.kerberos.min.time.before.relogin long =60000
sasl.kerberos.principal.to.local.rules list =DEFAULT
sasl.kerberos.service.name string
sasl.kerberos.ticket.renew.jitter double =0.05
sasl.kerberos.ticket.renew.window.factor double =0.8
sasl.login.refresh.buffer.seconds short =300
sasl.login.refresh.min.period.seconds short =60
sasl.login.refresh.window.factor double =0.8
sasl.login.refresh.window.jitter double =0.05
sasl.mechanism.inter.broker.protocol string =GSSAPI
share.coordinator.cached.buffer.max.bytes int(524288..) =1048588
ssl.cipher.suites list = !
ssl.client.auth string(required|requested|none) =none !
ssl.enabled.protocols list =TLSv1.2,TLSv1.3 !
ssl.endpoint.identification.algorithm string =https
ssl.engine.factory.class class
ssl.key.password password
ssl.keymanager.algorithm string =SunX509
ssl.keystore.certificate.chain password
ssl.keystore.key password !tls
ssl.keystore.location string !tls
ssl.keystore.password password
ssl.keystore.type string =JKS
ssl.protocol string =TLSv1.3
ssl.provider string
ssl.secure.random.implementation string
ssl.trustmanager.algorithm string =PKIX
ssl.truststore.certificates password
ssl.truststore.location string
ssl.truststore.password password
ssl.truststore.type string =JKS
transaction.partition.verification.enable boolean =true
`;

/** The read-only broker configs that KIP-1095 proposes. Kafka 4.4 does not have them. */
export const POD_CONFIGS = `
broker.pod string
canary.partition.interval int(0..) =0
canary.pod.name string =canary-broker
`;

export const READ_ONLY_BROKER_CONFIGS = `
add.partitions.to.txn.retry.backoff.max.ms int(0..) =100
add.partitions.to.txn.retry.backoff.ms int(1..) =20
advertised.listeners list !advertised
alter.config.policy.class.name class !
alter.log.dirs.replication.quota.window.num int(1..) =11
alter.log.dirs.replication.quota.window.size.seconds int(1..) =1
authorizer.class.name string =
auto.create.topics.enable boolean =true
auto.leader.rebalance.enable boolean =true
broker.heartbeat.interval.ms int =2000
broker.id int =-1 !nodeId
broker.rack string !rack
broker.session.timeout.ms int =9000
client.quota.callback.class class
connection.failed.authentication.delay.ms int(0..) =100
connections.max.idle.ms long =600000
connections.max.reauth.ms long =0
controlled.shutdown.enable boolean =true
controller.listener.names list
controller.quorum.append.linger.ms int(0..) =25
controller.quorum.auto.join.enable boolean =false
controller.quorum.bootstrap.servers list =
controller.quorum.election.backoff.max.ms int(0..) =1000
controller.quorum.election.timeout.ms int(0..) =1000
controller.quorum.fetch.max.bytes int(1..) =1048576
controller.quorum.fetch.snapshot.max.bytes int(1..) =1048576
controller.quorum.fetch.timeout.ms int(0..) =2000
controller.quorum.request.timeout.ms int(0..) =2000
controller.quorum.retry.backoff.ms int(0..) =20
controller.quorum.voters list =
controller.quota.window.num int(1..) =11
controller.quota.window.size.seconds int(1..) =1
controller.socket.timeout.ms int =30000
create.topic.policy.class.name class !
default.replication.factor int =1
delegation.token.expiry.check.interval.ms long(1..) =3600000
delegation.token.expiry.time.ms long(1..) =86400000
delegation.token.max.lifetime.ms long(1..) =604800000
delegation.token.secret.key password !
delete.records.purgatory.purge.interval.requests int =1
delete.topic.enable boolean =true
early.start.listeners list
fetch.max.bytes int(1024..) =57671680
fetch.purgatory.purge.interval.requests int =1000
group.consumer.assignors list(uniform|range) =uniform,range
group.consumer.max.assignment.interval.ms int(0..) =15000
group.consumer.max.heartbeat.interval.ms int(1..) =15000
group.consumer.max.session.timeout.ms int(1..) =60000
group.consumer.max.size int(1..) =2147483647
group.consumer.migration.policy string(disabled|upgrade|downgrade|bidirectional) =bidirectional
group.consumer.min.assignment.interval.ms int(0..) =0
group.consumer.min.heartbeat.interval.ms int(1..) =5000
group.consumer.min.session.timeout.ms int(1..) =45000
group.coordinator.append.linger.ms int(-1..) =-1
group.coordinator.background.threads int(1..) =2
group.coordinator.rebalance.protocols list(consumer|classic|share|streams) =classic,consumer,streams
group.coordinator.threads int(1..) =4
group.initial.rebalance.delay.ms int =3000
group.max.session.timeout.ms int =1800000
group.max.size int(1..) =2147483647
group.min.session.timeout.ms int =6000
group.share.assignors list =simple
group.share.delivery.count.limit int(2..10) =5
group.share.max.assignment.interval.ms int(0..) =15000
group.share.max.delivery.count.limit int(5..25) =10
group.share.max.heartbeat.interval.ms int(1..) =15000
group.share.max.partition.max.record.locks int(2000..10000) =4000
group.share.max.record.lock.duration.ms int(30000..3600000) =60000
group.share.max.session.timeout.ms int(1..) =60000
group.share.max.share.sessions int(1..) =2000
group.share.max.size int(1..1000) =200
group.share.min.assignment.interval.ms int(0..) =0
group.share.min.delivery.count.limit int(2..5) =2
group.share.min.heartbeat.interval.ms int(1..) =5000
group.share.min.partition.max.record.locks int(100..2000) =100
group.share.min.record.lock.duration.ms int(1000..30000) =15000
group.share.min.session.timeout.ms int(1..) =45000
group.share.partition.max.record.locks int(100..10000) =2000
group.share.record.lock.duration.ms int(1000..3600000) =30000
group.streams.assignors list =sticky
group.streams.max.assignment.interval.ms int(0..) =15000
group.streams.max.heartbeat.interval.ms int(1..) =15000
group.streams.max.session.timeout.ms int(1..) =60000
group.streams.max.size int(1..) =2147483647
group.streams.max.standby.replicas int(0..) =2
group.streams.min.assignment.interval.ms int(0..) =0
group.streams.min.heartbeat.interval.ms int(1..) =5000
group.streams.min.session.timeout.ms int(1..) =45000
group.streams.topology.description.plugin.class class
initial.broker.registration.timeout.ms int =60000
inter.broker.listener.name string
kafka.metrics.polling.interval.secs int(1..) =10
kafka.metrics.reporters list =
leader.imbalance.check.interval.seconds long(1..) =300
log.cleaner.enable boolean =true
log.dir list =/tmp/kafka-logs
log.dir.failure.timeout.ms long(1..) =30000
log.dirs list
log.flush.offset.checkpoint.interval.ms int(0..) =60000
log.flush.scheduler.interval.ms long =9223372036854775807
log.flush.start.offset.checkpoint.interval.ms int(0..) =60000
log.retention.check.interval.ms long(1..) =300000
log.retention.hours int =168
log.retention.minutes int
log.roll.hours int(1..) =168
log.roll.jitter.hours int(0..) =0
max.incremental.fetch.session.cache.slots int(0..) =1000
max.request.partition.size.limit int(1..) =2000
metadata.log.dir string
metadata.log.max.record.bytes.between.snapshots long(1..) =20971520
metadata.log.max.snapshot.interval.ms long(0..) =3600000
metadata.log.segment.bytes int(8388608..) =1073741824
metadata.log.segment.ms long =604800000
metadata.max.idle.interval.ms int(0..) =500
metadata.max.retention.bytes long =104857600
metadata.max.retention.ms long =604800000
metrics.num.samples int(1..) =2
metrics.recording.level string =INFO
metrics.sample.window.ms long(1..) =30000
node.id int(0..) !nodeId
num.partitions int(1..) =1
num.replica.alter.log.dirs.threads int
offset.metadata.max.bytes int =4096
offsets.commit.timeout.ms int(1..) =5000
offsets.load.buffer.size int(1..) =5242880
offsets.retention.check.interval.ms long(1..) =600000
offsets.retention.minutes int(1..) =10080
offsets.topic.compression.codec int =0
offsets.topic.num.partitions int(1..) =50
offsets.topic.replication.factor short(1..) =3
offsets.topic.segment.bytes int(1..) =104857600
process.roles list(broker|controller) !
producer.purgatory.purge.interval.requests int =1000
queued.max.request.bytes long =-1
queued.max.requests int(1..) =500
quota.window.num int(1..) =11
quota.window.size.seconds int(1..) =1
remote.log.manager.copy.quota.window.num int(1..) =11
remote.log.manager.copy.quota.window.size.seconds int(1..) =1
remote.log.manager.fetch.quota.window.num int(1..) =11
remote.log.manager.fetch.quota.window.size.seconds int(1..) =1
remote.log.manager.task.interval.ms long(1..) =30000
remote.log.manager.thread.pool.size int(1..) =2
remote.log.metadata.custom.metadata.max.bytes int(0..) =128
remote.log.metadata.manager.class.name string =org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager
remote.log.metadata.manager.class.path string
remote.log.metadata.manager.impl.prefix string =rlmm.config.
remote.log.metadata.manager.listener.name string
remote.log.reader.max.pending.tasks int(1..) =100
remote.log.storage.manager.class.name string
remote.log.storage.manager.class.path string
remote.log.storage.manager.impl.prefix string =rsm.config.
remote.log.storage.system.enable boolean =false !
replica.fetch.backoff.ms int(0..) =1000
replica.fetch.max.bytes int(0..) =1048576
replica.fetch.min.bytes int =1
replica.fetch.response.max.bytes int(0..) =10485760
replica.fetch.wait.max.ms int =500
replica.high.watermark.checkpoint.interval.ms long =5000
replica.lag.time.max.ms long =30000
replica.selector.class string
replica.socket.receive.buffer.bytes int =65536
replica.socket.timeout.ms int =30000
replication.quota.window.num int(1..) =11
replication.quota.window.size.seconds int(1..) =1
request.timeout.ms int =30000
sasl.client.callback.handler.class class
sasl.login.callback.handler.class class
sasl.login.class class
sasl.login.connect.timeout.ms int
sasl.login.read.timeout.ms int
sasl.login.retry.backoff.max.ms long =10000
sasl.login.retry.backoff.ms long =100
sasl.mechanism.controller.protocol string =GSSAPI
sasl.oauthbearer.allow.unverified.audience boolean =false
sasl.oauthbearer.allow.unverified.issuer boolean =false
sasl.oauthbearer.assertion.algorithm string =RS256
sasl.oauthbearer.assertion.claim.aud string
sasl.oauthbearer.assertion.claim.exp.seconds int(0..86400) =300
sasl.oauthbearer.assertion.claim.iss string
sasl.oauthbearer.assertion.claim.jti.include boolean =false
sasl.oauthbearer.assertion.claim.nbf.seconds int(0..3600) =60
sasl.oauthbearer.assertion.claim.sub string
sasl.oauthbearer.assertion.file string
sasl.oauthbearer.assertion.private.key.file string
sasl.oauthbearer.assertion.private.key.passphrase password
sasl.oauthbearer.assertion.template.file string
sasl.oauthbearer.client.credentials.client.id string
sasl.oauthbearer.client.credentials.client.secret password
sasl.oauthbearer.clock.skew.seconds int =30
sasl.oauthbearer.expected.audience list = !sasl
sasl.oauthbearer.expected.issuer string !sasl
sasl.oauthbearer.jwks.endpoint.refresh.ms long =3600000
sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms long =10000
sasl.oauthbearer.jwks.endpoint.retry.backoff.ms long =100
sasl.oauthbearer.jwks.endpoint.url string !sasl
sasl.oauthbearer.jwt.retriever.class class =org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever
sasl.oauthbearer.jwt.validator.class class =org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator
sasl.oauthbearer.scope string
sasl.oauthbearer.scope.claim.name string =scope
sasl.oauthbearer.sub.claim.name string =sub
sasl.oauthbearer.token.endpoint.url string
sasl.server.callback.handler.class class !sasl
sasl.server.max.receive.size int =524288
security.inter.broker.protocol string(PLAINTEXT|SSL|SASL_PLAINTEXT|SASL_SSL) =PLAINTEXT
security.providers string
share.coordinator.append.linger.ms int(-1..) =-1
share.coordinator.load.buffer.size int(1..) =5242880
share.coordinator.snapshot.update.records.per.snapshot int(0..500) =500
share.coordinator.state.topic.compression.codec int =0
share.coordinator.state.topic.min.isr short(1..) =2
share.coordinator.state.topic.num.partitions int(1..) =50
share.coordinator.state.topic.replication.factor short(1..) =3
share.coordinator.state.topic.segment.bytes int(1..) =104857600
share.coordinator.threads int(1..) =1
share.coordinator.write.timeout.ms int(1..) =5000
share.fetch.purgatory.purge.interval.requests int =1000
socket.connection.setup.timeout.max.ms long =30000
socket.connection.setup.timeout.ms long =10000
socket.listen.backlog.size int(1..) =50
socket.receive.buffer.bytes int =102400
socket.request.max.bytes int(1..) =104857600 !socketRequestMaxBytes
socket.send.buffer.bytes int =102400
ssl.allow.dn.changes boolean =false
ssl.allow.san.changes boolean =false
ssl.principal.mapping.rules string =DEFAULT
telemetry.max.bytes int(1..) =1048576
transaction.abort.timed.out.transaction.cleanup.interval.ms int(1..) =10000
transaction.max.timeout.ms int(1..) =900000
transaction.remove.expired.transaction.cleanup.interval.ms int(1..) =3600000
transaction.state.log.load.buffer.size int(1..) =5242880
transaction.state.log.min.isr int(1..) =2
transaction.state.log.num.partitions int(1..) =50
transaction.state.log.replication.factor short(1..) =3
transaction.state.log.segment.bytes int(1..) =104857600
transaction.two.phase.commit.enable boolean =false !
transactional.id.expiration.ms int(1..) =604800000
`;

/** Dynamic broker configs that are reported only if they are set. */
export const THROTTLE_CONFIGS = `
follower.replication.throttled.rate long(0..)
leader.replication.throttled.rate long(0..)
replica.alter.log.dirs.io.max.bytes.per.second long(0..)
`;

/** The configs of `StandardAuthorizer`. A broker does not know their types, and hides their values. */
export const AUTHORIZER_CONFIGS = `
allow.everyone.if.no.acl.found boolean =false
super.users string =
`;
