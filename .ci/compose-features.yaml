# Many features of Compose at once, for .ci/compose-features.
name: shop
x-etcd: &etcd
  build: ./image
  restart: unless-stopped
  healthcheck: {test: [CMD, etcd, --version], interval: 5s}
  secrets: [token]
  env_file: cluster.env
  depends_on:
    prepare: {condition: service_completed_successfully}
services:
  prepare:
    image: localhost/etcd
    command: [etcd, --version]
  kv1:
    <<: *etcd
    container_name: shop-kv1
    command: etcd --name one --initial-advertise-peer-urls http://10.77.0.11:2380 --advertise-client-urls http://kv1:2379
    networks: {back: {ipv4_address: 10.77.0.11}}
    ports: ['127.0.0.1:2379:2379']
    volumes: ['./data:/data']
  kv2:
    <<: *etcd
    command: etcd --name two --initial-advertise-peer-urls http://10.77.0.12:2380 --advertise-client-urls http://kv2:2379
    networks: {back: {ipv4_address: 10.77.0.12}}
    volumes: ['kv2:/data']
  kv3:
    <<: *etcd
    command: etcd --name three --initial-advertise-peer-urls http://10.77.0.13:2380 --advertise-client-urls http://kv3:2379
    networks: {back: {ipv4_address: 10.77.0.13}}
  sidecar:
    image: localhost/etcd
    # podman-compose 1.0.3 cannot create a container in another one's network.
    profiles: [sidecar]
    network_mode: service:kv1
    command: [etcd, gateway, start, '--endpoints=127.0.0.1:2379', '--listen-addr=0.0.0.0:23790']
  proxy:
    image: localhost/etcd
    deploy: {replicas: 2}
    restart: always
    command: [etcd, gateway, start, '--endpoints=kv1:2379,kv2:2379,kv3:2379', '--listen-addr=0.0.0.0:23790']
    networks: [back]
    depends_on:
      kv2: {condition: service_healthy}
  debug:
    image: localhost/missing
    profiles: [debug]
    network_mode: host
networks:
  back: {ipam: {config: [{subnet: 10.77.0.0/24}]}}
volumes:
  kv2: {name: shop-kv2}
secrets:
  token: {file: ./token}
