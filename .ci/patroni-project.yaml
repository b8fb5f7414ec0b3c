# Three PostgreSQL nodes under Patroni, three etcd members and a proxy, all from one image and with Patroni's default
# timing. .ci/patroni makes the image and the mounted files.
x-etcd: &etcd
  image: localhost/patroni
  command: sh -c 'exec etcd --name $$(hostname) --advertise-client-urls http://$$(hostname):2379
    --initial-advertise-peer-urls http://$$(hostname):2380'
  environment:
    ETCD_DATA_DIR: /var/lib/postgresql/etcd
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380

x-patroni: &patroni
  image: localhost/patroni
  command: sh -c 'PATRONI_NAME=$$(hostname) PATRONI_RESTAPI_CONNECT_ADDRESS=$$(hostname):8008
    PATRONI_POSTGRESQL_CONNECT_ADDRESS=$$(hostname):5432 exec patroni /etc/patroni.yml'
  expose: [5432, 8008]
  depends_on: [etcd1, etcd2, etcd3]
  volumes: ['./patroni.yml:/etc/patroni.yml:ro']
  environment:
    PATRONI_SCOPE: shop
    PATRONI_ETCD3_HOSTS: etcd1:2379,etcd2:2379,etcd3:2379
    PATRONI_SUPERUSER_USERNAME: postgres
    PATRONI_SUPERUSER_PASSWORD: not-in-any-run
    PATRONI_REPLICATION_USERNAME: replicator
    PATRONI_REPLICATION_PASSWORD: nor-is-this

services:
  etcd1: {<<: *etcd, hostname: etcd1}
  etcd2: {<<: *etcd, hostname: etcd2}
  etcd3: {<<: *etcd, hostname: etcd3}
  db1: {<<: *patroni, hostname: db1}
  db2: {<<: *patroni, hostname: db2}
  db3: {<<: *patroni, hostname: db3}
  haproxy:
    image: localhost/patroni
    command: haproxy -f /etc/haproxy.cfg
    ports: ['127.0.0.1:5000:5000']
    volumes: ['./haproxy.cfg:/etc/haproxy.cfg:ro']
