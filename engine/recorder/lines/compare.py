"""Prints where two recordings of the same lines differ, apart from IDs, times and sizes.

usage: python3 engine/recorder/lines/compare.py A.jsonl B.jsonl
"""
import json, re, sys


def canon(x):
    """JSON with its lists of objects in a fixed order: members are listed by id, endpoints as they answer."""
    if isinstance(x, dict):
        return {k: '*' if k in ('dbSize', 'dbSizeInUse', 'took') else canon(v) for k, v in x.items()}
    if isinstance(x, list):
        x = [canon(v) for v in x]
        return sorted(x, key=json.dumps) if x and isinstance(x[0], dict) else x
    return x


def plain(s):
    """An answer without what differs from run to run."""
    if not isinstance(s, str):
        return s
    s = re.sub(r'\b\d+(\.\d+)?(ms|µs|ns)\b|\b\d+\.\d+s\b', '*', s)                      # how long a health check took
    s = re.sub(r'(\b\d+|\*) kB', '* kB', s)
    s = re.sub(r'("DBSize(?:InUse)?" : )\d+', r'\1*', s)
    s = re.sub(r'\{(\d|lease\d?|cluster):decimal\}', '0', s)
    s = re.sub(r'\{(\d|lease\d?)\}|\b[0-9a-f]{15,16}\b', '{id}', s)
    if '\ufffd' in s:                                                     # protobuf: ids in bytes
        return re.sub(r'[^ -~]+', '~', re.sub(r'\x08?.{0,3}\ufffd.{0,12}?(?=[\x10\x12\x18 ]|$)', '~', s))
    if s.startswith(('{"', '[{')):
        try:
            return json.dumps(canon(json.loads(s)))
        except ValueError:
            pass
    s = re.sub(r' +', ' ', re.sub(r'-{3,}', '---', re.sub(r'─{2,}', '──', s)))
    s = re.sub(r'(ETCD_INITIAL_CLUSTER=")([^"]*)', lambda m: m[1] + ','.join(sorted(m[2].split(','))), s)
    if '2679' in s or '2680' in s:
        s = '\n'.join(sorted(s.split('\n')))
    return s


def load(path):
    return [json.loads(x) for x in open(path, encoding='utf-8')]


if __name__ == '__main__':
    a, b = load(sys.argv[1]), load(sys.argv[2])
    n = 0
    for i, (x, y) in enumerate(zip(a, b), 1):
        assert x['line'] == y['line'], (i, x['line'], y['line'])
        for k in ('exit', 'stdout', 'stderr'):
            if plain(x[k]) != plain(y[k]):
                n += 1
                print('%d %r %s\n   %r\n   %r' % (i, x['line'], k, str(x[k])[:500], str(y[k])[:500]))
    print(len(a), len(b), 'lines;', n, 'answers differ')
