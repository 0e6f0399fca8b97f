# Addresses, folders and passwords come from the environment: see `run`.
scope: boucle

bootstrap:
  dcs:
    ttl: 20 # Patroni's minimum; a dead leader is replaced after this many seconds
    loop_wait: 2
    retry_timeout: 8
    # A commit returns only once a second machine has it, and only that machine can become the leader.
    synchronous_mode: true
    synchronous_mode_strict: true
    failsafe_mode: true # an etcd outage alone does not stop the database
    postgresql:
      use_pg_rewind: true
      parameters:
        jit: "off"
        max_connections: 300
        wal_keep_size: 2GB # a former leader replays from its last checkpoint, up to max_wal_size (1GB) back
  initdb:
    - encoding: UTF8
    - locale: C.UTF-8
    - data-checksums
  post_bootstrap: ./create-database

postgresql:
  authentication:
    superuser:
      username: postgres
    replication:
      username: replicator
  parameters:
    unix_socket_directories: ""
  pg_hba:
    - host all all samenet scram-sha-256
    - host replication replicator samenet scram-sha-256
