x-etcd: &etcd
  image: ${ETCD_IMAGE:-localhost/etcd}
  restart: always
  healthcheck: {test: [CMD, etcdctl, endpoint, health], interval: 5s}
  post_start: [{command: [etcd, --version]}]
x-cluster: &cluster
  ETCD_DATA_DIR: /data
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_INITIAL_CLUSTER: a=http://etcd-a:2380,b=http://etcd-b:2380,c=http://etcd-c:2380
  ETCD_INITIAL_CLUSTER_STATE: new
  # etcd does not know this variable, and logs it with its value.
  ETCD_ROOT_PASSWORD: kept-secret
services:
  a:
    <<: *etcd
    container_name: etcd-a
    command: [etcd, --name=a, '--initial-advertise-peer-urls=http://etcd-a:2380', '--advertise-client-urls=http://etcd-a:2379']
    environment: *cluster
    ports: ['127.0.0.1:2379:2379']
    volumes: [data-a:/data]
  b:
    <<: *etcd
    container_name: etcd-b
    command: [etcd, --name=b, '--initial-advertise-peer-urls=http://etcd-b:2380', '--advertise-client-urls=http://etcd-b:2379']
    environment: *cluster
    volumes: [data-b:/data]
  c:
    <<: *etcd
    container_name: etcd-c
    command: [etcd, --name=c, '--initial-advertise-peer-urls=http://etcd-c:2380', '--advertise-client-urls=http://etcd-c:2379']
    environment: *cluster
    volumes: [./data-c:/data]
volumes:
  data-a:
  data-b: {external: true}
