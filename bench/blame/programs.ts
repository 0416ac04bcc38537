/** Each program listens on port 8080 with all of its harmless changes, and exits with any one of its faults. */
import {addLines, argument, field, line, variable, type Program} from './changes.ts';

const readOnlyRoot = field('securityContext.readOnlyRootFilesystem', true);
const readOnlyData = field('volumeMounts.1.readOnly', true);

const nginx: Program = {
	command: ['nginx', '-e', 'stderr', '-c', '/config/nginx.conf'],
	file: 'nginx.conf',
	lines: [
		'daemon off;',
		'pid /tmp/nginx.pid;',
		'events { worker_connections 128; }',
		'http {',
		'access_log off;',
		...['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `${name}_temp_path /data/${name};`),
		'upstream backend { server cache:6379; }',
		'server {',
		'listen 8080;',
		'keepalive_timeout 65;',
		'',
		'location / { proxy_pass http://backend; }',
		'}}',
	],
	harmless: [
		line('keepalive_timeout 65;', 'keepalive_timeout 30;'),
		...addLines(
			'gzip on;',
			'server_tokens off;',
			'proxy_read_timeout 90s;',
			'add_header X-Frame-Options DENY;',
			'proxy_set_header Host $host;',
			'ssl_protocols TLSv1.3;',
			'location /healthz { return 200; }',
		),
	],
	faults: [
		...addLines(
			'brotli on;',
			'client_max_body_size 10MB;',
			'sendfile on',
			'add_header X-Trace $trace_id;',
			'include /etc/nginx/extra.conf;',
		),
		line('upstream backend { server cache:6379; }', 'upstream backend { server cache-master:6379; }'),
		line('upstream backend { server cache:6379; }', null),
		line('listen 8080;', 'listen 8080 ssl;'),
		line('pid /tmp/nginx.pid;', null),
		readOnlyRoot,
		line(null, 'proxy_buffer_size 128k;'),
		line(null, 'limit_req zone=api;'),
	],
};

const haproxy: Program = {
	command: ['haproxy', '-db', '-f', '/config/haproxy.cfg'],
	file: 'haproxy.cfg',
	lines: [
		'global',
		' maxconn 100',
		'defaults',
		' mode http',
		' timeout connect 5s',
		' timeout client 30s',
		' timeout server 30s',
		'backend shop',
		' server one cache:6379',
		'frontend main',
		' bind :8080',
		' default_backend shop',
		'',
	],
	harmless: [
		line(' timeout client 30s', ' timeout client 20s'),
		line(' timeout server 30s', ' timeout server 60s'),
		...addLines(
			' option forwardfor',
			' monitor-uri /healthz',
			' http-response del-header Server',
			' acl is_api path_beg /api',
			' compression algo gzip',
			' timeout http-request 10s',
		),
	],
	faults: [
		...addLines(
			' reqadd X-Forwarded-Proto:https',
			' http-request deny if is_admin',
			' errorfile 503 /errors/503.http',
		),
		line('backend shop', 'backend storefront'),
		line(' server one cache:6379', ' server one cache.legacy:6379'),
		line(' bind :8080', ' bind :8080 ssl crt /certs/site.pem'),
		line(' timeout connect 5s', ' timeout connect five'),
		line(' maxconn 100', ' maxconn 900000000'),
		field('volumeMounts.0.mountPath', '/etc/haproxy'),
		line(' bind :8080', ' bind 192.0.2.9:8080'),
		argument(null, '--verbose'),
	],
};

const redis: Program = {
	command: ['redis-server', '/config/redis.conf'],
	file: 'redis.conf',
	lines: ['port 8080', 'bind 0.0.0.0', 'dir /data', 'appendonly yes', 'maxmemory 64mb', 'timeout 0', ''],
	harmless: [
		line('timeout 0', 'timeout 300'),
		...addLines(
			'tcp-keepalive 60',
			'databases 8',
			'appendfsync everysec',
			'maxclients 500',
			'slowlog-max-len 256',
			'dbfilename cache.rdb',
			'lazyfree-lazy-eviction yes',
		),
	],
	faults: [
		...addLines(
			'maxmemory-policy lru',
			'loadmodule /modules/search.so',
			'tls-port 6380',
			'aclfile /config/users.acl',
			'logfile /var/log/redis.log',
		),
		line('maxmemory 64mb', 'maxmemory 128Mi'),
		line('bind 0.0.0.0', 'bind 192.0.2.7'),
		field('volumeMounts.1.mountPath', '/var/lib/redis'),
		readOnlyData,
		line('dir /data', null),
		line(null, 'replicaof cache'),
	],
};

const postgres: Program = {
	command: [
		'sh',
		'-ec',
		'initdb -N -A trust >/dev/null; exec postgres "$@"',
		'start',
		'--config_file=/config/postgresql.conf',
	],
	file: 'postgresql.conf',
	env: {PGDATA: '/data/pg'},
	lines: [
		'port = 8080',
		"listen_addresses = '*'",
		"unix_socket_directories = '/tmp'",
		'max_connections = 40',
		'shared_buffers = 16MB',
		'work_mem = 4MB',
		'',
	],
	harmless: [
		line('work_mem = 4MB', 'work_mem = 8MB'),
		argument(null, '--log_connections=on'),
		...addLines(
			'max_wal_size = 512MB',
			'checkpoint_timeout = 10min',
			'random_page_cost = 1.1',
			'statement_timeout = 30000',
			'log_lock_waits = on',
			'max_wal_senders = 5',
		),
	],
	faults: [
		...addLines(
			'wal_keep_segments = 64',
			"shared_preload_libraries = 'timescaledb'",
			'ssl = on',
			'wal_level = minimal',
		),
		line('shared_buffers = 16MB', 'shared_buffers = 32Mi'),
		line('max_connections = 40', 'max_connections = 2'),
		variable('PGDATA', '/var/lib/pgdata'),
		field('securityContext.runAsUser', 1001),
		readOnlyRoot,
		line("unix_socket_directories = '/tmp'", null),
		variable('LC_ALL', 'de_DE.UTF-8'),
	],
};

const mariadb: Program = {
	command: ['mariadbd', '--defaults-file=/config/my.cnf', '--skip-grant-tables'],
	file: 'my.cnf',
	lines: [
		'[mysqld]',
		'port=8080',
		'datadir=/data',
		'socket=/tmp/mysql.sock',
		'innodb_log_file_size=4M',
		'innodb_buffer_pool_size=16M',
		'max_connections=50',
		'',
	],
	harmless: [
		line('max_connections=50', 'max_connections=80'),
		argument(null, '--skip-name-resolve'),
		...addLines(
			'wait_timeout=600',
			'max_allowed_packet=32M',
			'innodb_file_per_table=1',
			'long_query_time=2',
			'table_open_cache=200',
			'character-set-server=utf8mb4',
		),
	],
	faults: [
		...addLines(
			'mysqlx_port=33060',
			'collation-server=utf8mb4_0900_ai_xx',
			'default_storage_engine=RocksDB',
			'tmpdir=/mnt/tmp',
		),
		argument(null, '--sql-mode=STRICT'),
		line('socket=/tmp/mysql.sock', 'socket=/run/db/mysql.sock'),
		field('resources.limits.memory', '24Mi'),
		readOnlyData,
		line('datadir=/data', null),
		line(null, 'log_bin=/binlog/main'),
	],
};

const prometheus: Program = {
	command: [
		'prometheus',
		'--config.file=/config/prometheus.yml',
		'--storage.tsdb.path=/data',
		'--web.listen-address=:8080',
	],
	file: 'prometheus.yml',
	lines: [
		'global:',
		'  scrape_interval: 30s',
		'  evaluation_interval: 30s',
		'scrape_configs:',
		'- job_name: nodes',
		'- job_name: pods',
		'',
	],
	harmless: [
		line('  evaluation_interval: 30s', '  evaluation_interval: 1m'),
		...[
			'--web.enable-lifecycle',
			'--query.timeout=1m',
			'--storage.tsdb.retention.size=1GB',
			'--web.max-connections=256',
		].map(flag => argument(null, flag)),
		...addLines('  honor_labels: true', '  metrics_path: /stats', '  sample_limit: 5000'),
	],
	faults: [
		...addLines('  scrape_timeout: 45s', '  relabelings: []', '   scheme: https'),
		line('- job_name: nodes', '- job_name: pods'),
		argument(null, '--storage.local.retention=24h'),
		argument(null, '--storage.tsdb.retention.time=30'),
		argument('--config.file=/config/prometheus.yml', '--config.file=/config/prometheus.yaml'),
		argument('--storage.tsdb.path=/data', null),
		readOnlyData,
		argument(null, '--log.format=text'),
		line('  scrape_interval: 30s', '  scrape_interval: 30'),
	],
};

const python: Program = {
	command: ['python3', '/config/app.py'],
	file: 'app.ini',
	code: {
		'app.py': `import configparser, http.server, logging, os, redis
settings = configparser.ConfigParser()
settings.read_file(open("/config/app.ini"))
logging.basicConfig(level=os.environ["LOG_LEVEL"].upper())
logging.info("starting build %s with %s", os.environ["BUILD"], dict(settings["app"]))
region = os.environ["REGION"]
share = settings.getint("app", "batch_size") / settings.getint("app", "workers")
open(settings["app"]["state"], "w")
options = {key[6:].lower(): value for key, value in os.environ.items() if key.startswith("CACHE_")}
redis.Redis(socket_connect_timeout=3, **options).ping()
http.server.test(port=8080, bind="0.0.0.0")`,
	},
	env: {REGION: 'eu', CACHE_HOST: 'cache', CACHE_PORT: '6379', CACHE_PASSWORD: 'tulip-17-bulb'},
	lines: ['[app]', 'batch_size = 100', 'workers = 4', 'state = /data/state', 'retries = 3', ''],
	harmless: [
		line('retries = 3', 'retries = 5'),
		variable('PYTHONUNBUFFERED', '1'),
		variable('CACHE_CLIENT_NAME', 'shop'),
		...addLines('currency = EUR', 'page_size = 250', 'smtp_host = mail', 'session_timeout = 900', 'theme = dark'),
	],
	faults: [
		variable('REGION', null),
		variable('LOG_LEVEL', 'trace'),
		variable('CACHE_HOST', 'cache-primary'),
		variable('CACHE_PORT', '6380'),
		variable('CACHE_PASSWORD', 'tulip-18-bulb'),
		variable('CACHE_DB', '16'),
		line('batch_size = 100', 'batch_size = 1e+06'),
		line('workers = 4', 'workers = 0'),
		line('state = /data/state', 'state = /srv/state'),
		variable('CACHE_PASSWORD', null),
		line('[app]', '[application]'),
	],
};

const node: Program = {
	command: ['node', '/config/server.js'],
	file: 'settings.json',
	code: {
		'server.js': `const settings = require('./settings.json');
console.log(JSON.stringify({level: 'info', msg: 'starting', build: process.env.BUILD}));
require(settings.driver);
require('fs').mkdirSync('/tmp/uploads');
const base = new URL(process.env.PUBLIC_URL);
const clock = new Intl.DateTimeFormat('en', {timeZone: settings.zone});
const origins = settings.origins.split(',');
const catalog = Array.from({length: 6e5}, (_, id) => ({id}));
require('http').createServer(() => catalog).listen(Number(process.env.PORT));`,
	},
	env: {PORT: '8080', PUBLIC_URL: 'https://shop.example.test'},
	lines: [
		'{',
		'"driver": "fs",',
		'"zone": "Europe/Berlin",',
		'"origins": "*",',
		'"retries": 3,',
		'',
		'"name": "shop"',
		'}',
	],
	harmless: [
		line('"retries": 3,', '"retries": 5,'),
		variable('NODE_ENV', 'production'),
		variable('UV_THREADPOOL_SIZE', '8'),
		...addLines(
			'"cacheSize": 500,',
			'"locale": "de",',
			'"helpUrl": "https://help.example.test",',
			'"requestTimeout": 3000,',
			'"compress": true,',
		),
	],
	faults: [
		line('"driver": "fs",', '"driver": "pg",'),
		line('"zone": "Europe/Berlin",', '"zone": "Europe/Munich",'),
		line('"origins": "*",', null),
		line(null, '"banner": sale,'),
		variable('PUBLIC_URL', 'shop.example.test'),
		variable('PORT', 'http'),
		variable('NODE_OPTIONS', '--max-old-space-size=8'),
		argument('/config/server.js', '/config/index.js'),
		readOnlyRoot,
		variable('NODE_OPTIONS', '--require=tracing'),
		line('"origins": "*",', '"origins": ["*"],'),
	],
};

export const programs: Readonly<Record<string, Program>> = {
	nginx,
	haproxy,
	redis,
	postgres,
	mariadb,
	prometheus,
	python,
	node,
};
