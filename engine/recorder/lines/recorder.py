"""Types lines into bash beside a real etcd cluster of three, and writes down what they print.

Start it with `record`, which gives it a private network and a folder for its data. ../README.md describes the input, and
engine/tests/recorded/README.md the output.
"""
import argparse, atexit, json, os, re, shutil, signal, subprocess, time, urllib.request

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), '..', '..', '..'))
DATA = os.environ.get('RECORDER_DATA')
CLIENT, PEER = 26790, 26800            # n1 is 26791 and 26801, and so on
HOME = '/root'                         # as in the page's shell: one line stores $HOME, so the hashes depend on it


def binaries(version):
    """Returns the folder with etcd, etcdctl and etcdutl of a release."""
    releases = os.environ.get('ETCD_RELEASES', os.path.join(ROOT, '.tools', 'releases'))
    folder = os.path.abspath(os.path.join(releases, version))
    if not os.path.exists(os.path.join(folder, 'etcdctl')):
        raise SystemExit("there's no etcdctl %s: run engine/recorder/build-etcd %s" % (version, version))
    return folder


def read_lines(path):
    """Returns the lines and steps of a file, and whether the lines name their program."""
    with open(path, encoding='utf-8') as f:
        rows = [x for x in f.read().split('\n') if x.strip()]
    if not path.endswith('.jsonl'):
        return [x for x in rows if not x.startswith('#')], True
    rows = [json.loads(x) for x in rows]
    lines = [x for row in rows for x in ['% ' + step for step in row.get('before', [])] + [row['line']]]
    return lines, 2 * sum('etcd' in row['line'] for row in rows) >= len(rows)


class Cluster:
    def __init__(self, version, leader='n1', flags=()):
        self.bin, self.procs, self.flags = binaries(version), {}, list(flags)
        self.dir = os.path.join(DATA, 'cluster')
        atexit.register(self.stop)
        self.initial = ','.join('n%d=http://127.0.0.1:%d' % (i, PEER + i) for i in (1, 2, 3))
        for attempt in range(12):
            shutil.rmtree(self.dir, ignore_errors=True)
            os.makedirs(self.dir)
            for i in (1, 2, 3):
                # the others wait a whole election timeout, so the wanted member is nearly always the leader of term 2
                self.start('n%d' % i, 'new', [] if 'n%d' % i == leader else ['--initial-election-tick-advance=false'])
            if self.ready() == leader and self.status(1)['raftTerm'] == '2':
                break
            self.stop()
        else:
            raise SystemExit('%s never led' % leader)
        self.ids = {}
        self.learn()
        time.sleep(6)                   # membership changes need members that were connected for five seconds

    def start(self, name, state='existing', extra=(), initial=None):
        i = int(name[1:])
        cmd = [self.bin + '/etcd', '--name', name, '--data-dir', os.path.join(self.dir, name),
               '--listen-client-urls', 'http://127.0.0.1:%d' % (CLIENT + i),
               '--advertise-client-urls', 'http://127.0.0.1:%d' % (CLIENT + i),
               '--listen-peer-urls', 'http://127.0.0.1:%d' % (PEER + i),
               '--initial-advertise-peer-urls', 'http://127.0.0.1:%d' % (PEER + i),
               '--initial-cluster', initial or self.initial, '--initial-cluster-state', state,
               '--unsafe-no-fsync', *self.flags, *extra]
        log = open(os.path.join(self.dir, name + '.log'), 'ab')
        self.procs[name] = subprocess.Popen(cmd, stdout=log, stderr=log, stdin=subprocess.DEVNULL)

    def stop(self, name=None):
        for n in [name] if name else list(self.procs):
            p = self.procs.pop(n)
            p.send_signal(signal.SIGTERM)
            try:
                p.wait(15)
            except subprocess.TimeoutExpired:
                p.kill()
                p.wait()

    def call(self, i, path):
        url = 'http://127.0.0.1:%d/v3/%s' % (CLIENT + i, path)
        return json.load(urllib.request.urlopen(urllib.request.Request(url, data=b'{}'), timeout=3))

    def status(self, i):
        return self.call(i, 'maintenance/status')

    def ready(self, seconds=40):
        """The name of the leader, once all three agree on it and have applied the same entries."""
        end = time.time() + seconds
        while time.time() < end:
            try:
                s = [self.status(i) for i in (1, 2, 3)]
                if len({(x.get('leader'), x['raftTerm'], x['raftAppliedIndex']) for x in s}) == 1 and s[0].get('leader', '0') != '0':
                    return {x['header']['member_id']: 'n%d' % (i + 1) for i, x in enumerate(s)}[s[0]['leader']]
            except (OSError, KeyError, ValueError):
                pass
            time.sleep(0.3)

    def learn(self):
        """Member ids by the last digit of their peer port."""
        m = self.call(1, 'cluster/member/list')
        self.cluster_id = int(m['header']['cluster_id'])
        for x in m['members']:
            self.ids[int(x['peerURLs'][0][-1])] = int(x['ID'])


class Session:
    def __init__(self, cluster, client):
        self.c, self.bin = cluster, binaries(client)
        self.leases, self.endpoints = {}, ','.join('127.0.0.1:%d' % (CLIENT + i) for i in (1, 2, 3))
        self.dir = os.path.join(DATA, 'work')
        shutil.rmtree(self.dir, ignore_errors=True)
        os.makedirs(self.dir)

    def fill(self, s):
        for i, m in self.c.ids.items():
            s = s.replace('{%d}' % i, '%x' % m)
        for i in range(1, 9):
            a = '127.0.0.1:%d' % (CLIENT + i)
            s = s.replace('{e%d}' % i, a).replace('{u%d}' % i, 'http://' + a).replace('{hp%d}' % i, 'localhost:%d' % (CLIENT + i))
        for name, x in self.leases.items():
            s = s.replace('{%s}' % name, x)
        return s

    def mask(self, s, line):
        if 'lease grant' in line:
            found = re.findall(r'lease ([0-9a-f]+) granted', s) + ['%x' % int(x) for x in re.findall(r'"ID"\s*:\s*"?(\d{12,})', s)]
            for x in found:
                self.leases['lease%d' % (len(self.leases) + 1)] = x
        for name, x in self.leases.items():
            s = s.replace(x, '{%s}' % name).replace(str(int(x, 16)), '{%s:decimal}' % name)
        s = re.sub(r'("(?:cluster_id|member_id|raft_term)":\s*)(\d+\b|"\d{1,6}"|"\d{17,}")', r'\1"*"', s)
        s = re.sub(r'("(?:ClusterID|MemberID|RaftTerm)" : )\d+$', r'\1*', s, flags=re.M)
        for i, m in self.c.ids.items():
            s = s.replace('%x' % m, '{%d}' % i).replace(str(m), '{%d:decimal}' % i)
        s = s.replace('%x' % self.c.cluster_id, '{cluster}').replace(str(self.c.cluster_id), '{cluster:decimal}')
        s = re.sub(r'"ts":"[^"]*"', '"ts":"*"', s)
        s = re.sub(r"(Addr: '127.0.0.1:)\d+", r'\1*', s)      # in 3.6's warnings: whichever endpoint was asked, and the client's own port
        s = re.sub(r'\b0x[0-9a-f]{6,}', '0x*', s)
        s = re.sub(r'\b\d+ kB', '* kB', s)
        if 'endpoint stat' in line or '--cluster status' in line:
            s = re.sub(r'\b\d+%', '*%', s)                    # of the database not in use
        s = re.sub(r'took (= )?[0-9.]+[mµn]?s', r'took \1*', s)
        s = re.sub(r'("took":\s*)"[^"]*"', r'\1"*"', s)
        s = re.sub(r'remaining\(\d+s\)', 'remaining(*s)', s)
        s = re.sub(r'"ttl":\d+(?=,"granted)', '"ttl":"*"', s)
        s = re.sub(r'^\d{4}-\d\d-\d\dT\S+\t', '*\t', s, flags=re.M)           # times of etcdutl's log
        s = re.sub(r'(current-db-size[a-z-]*": )-?\d+', r'\1*', s)
        s = re.sub(r'\[\d+( \d+){31}\]', '[*]', s)                            # a checksum in bytes
        s = re.sub(r'(?<=/)[0-9a-f]{14,16}$', '{lease}', s, flags=re.M)        # keys of locks and elections
        s = re.sub(r' on [0-9.]+:53', ' on *:53', s)
        s = re.sub(r'/\S*/pkg/mod/|/usr/local/go/src/', '{build}/', s)           # stack traces: where etcd was built
        s = s.replace(self.dir, '{dir}').replace(self.bin, '{bin}').replace(HOME, '{home}')
        return s

    def type(self, line, complete, limit=12):
        cmd = self.fill(line)
        if not complete and not re.match(r'(ETCDCTL_\S+\s+)?etcdctl ', cmd):
            cmd = 'etcdctl ' + cmd          # the terminal adds the program's name too
        env = {'PATH': self.bin + ':/usr/local/bin:/usr/bin:/bin', 'HOME': HOME, 'LC_ALL': 'C.UTF-8',
               'ETCDCTL_ENDPOINTS': self.endpoints}
        if '--endpoints' in cmd:
            del env['ETCDCTL_ENDPOINTS']    # etcdctl refuses both at once
        p = subprocess.Popen(['bash', '-c', cmd], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                             cwd=self.dir, env=env, start_new_session=True)
        try:
            out, err = p.communicate(timeout=limit)
            code = p.returncode
        except subprocess.TimeoutExpired:
            os.killpg(p.pid, signal.SIGKILL)
            out, err = p.communicate()
            code = 'TIMEOUT'
        if 'member add' in line:
            self.c.learn()
        out, err = (self.mask(x.decode('utf-8', 'replace'), line) for x in (out, err))
        if 'completion' in line:
            out = out[:6000]
        return {'line': line, 'exit': code, 'stdout': out, 'stderr': err}


def main():
    a = argparse.ArgumentParser(description='Record what etcdctl and etcdutl print for lines typed into bash.')
    a.add_argument('server', help='version of the servers, for example 3.7.4')
    a.add_argument('lines', help='.jsonl or .txt file of lines')
    a.add_argument('out', help='.jsonl file to write')
    a.add_argument('--client', help='version of etcdctl and etcdutl, if another')
    a.add_argument('--leader', default='n1', help='the leader at the start')
    a.add_argument('--append', action='store_true', help='add to the file instead of replacing it')
    a = a.parse_args()
    if not DATA:
        raise SystemExit('start this with engine/recorder/lines/record, which gives it a private network')
    lines, complete = read_lines(a.lines)
    began, n, c, before = time.time(), 0, None, []
    with open(a.out, 'a' if a.append else 'w', encoding='utf-8') as f:
        try:
            c = Cluster(a.server, a.leader)
            s = Session(c, a.client or a.server)
            for line in lines:
                if line.startswith('% '):
                    before.append(line[2:])
                    what, *rest = line[2:].split(None, 1)
                    rest = rest[0] if rest else ''
                    if what == 'wait':
                        time.sleep(float(rest))
                    elif what == 'start':
                        c.start(rest, initial=c.initial + ',%s=http://127.0.0.1:%d' % (rest, PEER + int(rest[1:])))
                        time.sleep(5)
                    elif what == 'stop':
                        c.stop(rest)
                    elif what == 'endpoints':
                        s.endpoints = s.fill(rest)
                    elif what == 'fresh':
                        c.stop()
                        leader, *flags = rest.split()
                        c = Cluster(a.server, leader, flags)
                        s = Session(c, a.client or a.server)
                    else:
                        raise SystemExit('unknown step: ' + line)
                    continue
                r = s.type(line, complete)
                if a.client:
                    r = {'client': a.client, 'server': a.server, **r}
                if before:
                    r, before = {'before': before, **r}, []
                f.write(json.dumps(r, ensure_ascii=False) + '\n')
                f.flush()
                n += 1
        finally:
            if c:
                c.stop()
    print('%d lines in %.0f s: %s' % (n, time.time() - began, a.out))


if __name__ == '__main__':
    main()
