# docker compose --profile embedded up        one server on its embedded log
# docker compose --profile eventstoredb up    the log on one EventStoreDB node
# docker compose --profile cluster up         two servers behind a proxy, and the log on three nodes
# Then http://localhost:4000/graphiql. All three listen there: one profile at a time. Each `up` builds the image from
# this folder, so that an update takes effect.
#
# Settings go into a file .env in this folder, which is optional. docs/operations.md lists them under "In containers".
#
# EventStoreDB runs without TLS here, inside a network of its own: for trying out. docs/operations/eventstoredb.md has the rest.
# KurrentDB is under the Kurrent License v1, not under Jointly's licence. On Arm, such as a Mac with Apple silicon, set
# KURRENTDB_TAG=26.0.3-experimental-arm64-10.0-noble.

# These come before the same names in .env.
x-jointly-settings: &jointly-settings
  JOINTLY_HOST: 0.0.0.0
  JOINTLY_PORT: '4000'
  JOINTLY_DATA_DIR: /data

x-jointly: &jointly
  image: jointly
  env_file:
    - path: .env
      required: false
  ports: &published
    - '${PUBLISH_ON:+${PUBLISH_ON}:}4000:4000'
  restart: unless-stopped
  stop_grace_period: 30s

x-eventstoredb: &eventstoredb # KurrentDB is the successor of EventStoreDB. It reads its files and settings.
  image: &database ${EVENTSTORE_TAG:+eventstore/eventstore:}${EVENTSTORE_TAG:-kurrentplatform/kurrentdb:${KURRENTDB_TAG:-26.0.3}}
  restart: unless-stopped
  healthcheck:
    test: ['CMD', 'curl', '--fail', '--silent', 'http://localhost:2113/health/live']
    interval: 5s
    timeout: 5s
    retries: 24

x-settings: &settings
  EVENTSTORE_INSECURE: 'true'
  EVENTSTORE_RUN_PROJECTIONS: None
  EVENTSTORE_TELEMETRY_OPTOUT: 'true'
  # If KurrentDB can't write to a default folder, it starts an empty database elsewhere. With this one, it stops.
  EVENTSTORE_DB: /data

# Gives a node's files to the user of its image: KurrentDB's has the id 1001, and EventStoreDB's has 1000. Each node has
# a service of its own for this, so that a cluster can be updated node by node.
x-owner: &owner
  image: *database
  user: root
  entrypoint:
    - sh
    - -c
    - 'if id kurrent 2>/dev/null; then chown -R kurrent: /data; else chown -R eventstore: /data; fi'
  network_mode: none
  healthcheck:
    disable: true

services:
  jointly:
    <<: *jointly
    build: .
    pull_policy: build
    profiles: [embedded]
    environment:
      <<: *jointly-settings
      # A public key is enough to turn daily backups on.
      JOINTLY_BACKUP_TO: ${JOINTLY_BACKUP_TO:-${JOINTLY_BACKUP_PUBLIC_KEY:+/backups}}
    volumes:
      - data:/data
      - ${BACKUP_FOLDER:-backups}:/backups

  jointly-on-eventstoredb:
    <<: *jointly
    build: .
    pull_policy: build
    profiles: [eventstoredb]
    environment:
      <<: *jointly-settings
      JOINTLY_EVENT_STORE_URL: esdb://eventstoredb:2113?tls=false
    volumes:
      - eventstoredb-jointly:/data
    depends_on:
      eventstoredb:
        condition: service_healthy

  eventstoredb:
    <<: *eventstoredb
    profiles: [eventstoredb]
    environment: *settings
    volumes:
      - eventstoredb:/data
    depends_on:
      eventstoredb-owner: &completed
        condition: service_completed_successfully

  eventstoredb-owner:
    <<: *owner
    profiles: [eventstoredb]
    volumes:
      - eventstoredb:/data

  proxy:
    image: nginx:1.30-alpine
    profiles: [cluster]
    restart: unless-stopped
    ports: *published
    configs:
      - source: proxy
        target: /etc/nginx/conf.d/default.conf
    networks: [cluster]
    depends_on:
      jointly-on-cluster: &healthy
        condition: service_healthy
      jointly-on-cluster-2: *healthy

  jointly-on-cluster:
    <<: *jointly
    build: .
    pull_policy: build
    profiles: [cluster]
    ports: []
    environment:
      <<: *jointly-settings
      JOINTLY_EVENT_STORE_URL: &cluster esdb://eventstoredb-1:2113,eventstoredb-2:2113,eventstoredb-3:2113?tls=false
      JOINTLY_PUBLIC_URL: &public ${JOINTLY_PUBLIC_URL:-http://localhost:4000}
      JOINTLY_PAPERS_DIR: ${JOINTLY_PAPERS_DIR:-/data}
    volumes:
      - cluster-jointly:/data
    networks: [cluster]
    depends_on:
      eventstoredb-1: *healthy
      eventstoredb-2: *healthy
      eventstoredb-3: *healthy

  jointly-on-cluster-2:
    <<: *jointly
    # It uses the image that the first server builds. Two builds of one tag would collide.
    pull_policy: never
    profiles: [cluster]
    ports: []
    environment:
      <<: *jointly-settings
      JOINTLY_EVENT_STORE_URL: *cluster
      JOINTLY_PUBLIC_URL: *public
      JOINTLY_PAPERS_DIR: ${JOINTLY_PAPERS_DIR:-/papers}
    volumes:
      - cluster-jointly-2:/data
      # The first server's data directory, with the papers and the master key.
      - cluster-jointly:/papers
    command:
      - sh
      - -c
      - JOINTLY_MASTER_KEY=$${JOINTLY_MASTER_KEY:-$$(tr _- /+ < /papers/keys/master.key)=} exec node --max-old-space-size=768 --max-semi-space-size=32 --no-allocation-site-pretenuring dist/apps/api/src/main.js
    networks: [cluster]
    depends_on:
      jointly-on-cluster: *healthy

  eventstoredb-1:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *settings
      EVENTSTORE_CLUSTER_SIZE: '3'
      EVENTSTORE_DISCOVER_VIA_DNS: 'false'
      EVENTSTORE_REPLICATION_IP: 172.30.91.11
      EVENTSTORE_GOSSIP_SEED: 172.30.91.12:2113,172.30.91.13:2113
    volumes:
      - cluster-1:/data
    depends_on:
      eventstoredb-1-owner: *completed
    networks:
      cluster:
        ipv4_address: 172.30.91.11

  eventstoredb-1-owner:
    <<: *owner
    profiles: [cluster]
    volumes:
      - cluster-1:/data

  eventstoredb-2:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *settings
      EVENTSTORE_CLUSTER_SIZE: '3'
      EVENTSTORE_DISCOVER_VIA_DNS: 'false'
      EVENTSTORE_REPLICATION_IP: 172.30.91.12
      EVENTSTORE_GOSSIP_SEED: 172.30.91.11:2113,172.30.91.13:2113
    volumes:
      - cluster-2:/data
    depends_on:
      eventstoredb-2-owner: *completed
    networks:
      cluster:
        ipv4_address: 172.30.91.12

  eventstoredb-2-owner:
    <<: *owner
    profiles: [cluster]
    volumes:
      - cluster-2:/data

  eventstoredb-3:
    <<: *eventstoredb
    profiles: [cluster]
    environment:
      <<: *settings
      EVENTSTORE_CLUSTER_SIZE: '3'
      EVENTSTORE_DISCOVER_VIA_DNS: 'false'
      EVENTSTORE_REPLICATION_IP: 172.30.91.13
      EVENTSTORE_GOSSIP_SEED: 172.30.91.11:2113,172.30.91.12:2113
    volumes:
      - cluster-3:/data
    depends_on:
      eventstoredb-3-owner: *completed
    networks:
      cluster:
        ipv4_address: 172.30.91.13

  eventstoredb-3-owner:
    <<: *owner
    profiles: [cluster]
    volumes:
      - cluster-3:/data

configs:
  proxy:
    content: |
      resolver 127.0.0.11 valid=5s;
      upstream jointly {
        zone jointly 64k;
        server jointly-on-cluster:4000 resolve;
        server jointly-on-cluster-2:4000 resolve;
      }
      server {
        listen 4000;
        # Links that sign people in are secret, and nginx names the request in each line about an error.
        access_log off;
        error_log stderr emerg;
        client_max_body_size 25m;
        large_client_header_buffers 4 16k;
        location = /metrics { return 404; }
        location /command-line/ { return 404; }
        location / {
          proxy_pass http://jointly;
          proxy_set_header Host $$http_host;
          proxy_set_header X-Forwarded-For $$remote_addr;
          proxy_set_header X-Forwarded-Host $$http_host;
          proxy_http_version 1.1;
          proxy_set_header Upgrade $$http_upgrade;
          proxy_set_header Connection $$http_connection;
          proxy_read_timeout 1h;
        }
      }

networks:
  cluster:
    ipam:
      config:
        - subnet: 172.30.91.0/24

volumes:
  data:
  backups:
  eventstoredb:
  # With papers and the master key beside the copy of the log: never to be thrown away as a copy is.
  eventstoredb-jointly:
  cluster-jointly:
  cluster-jointly-2:
  cluster-1:
  cluster-2:
  cluster-3:
