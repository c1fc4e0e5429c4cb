//! Reads what Kubernetes keeps in etcd, so that the page can show names in place of bytes. etcd itself knows nothing of this.
//!
//! A key is `/registry/KIND/NAMESPACE/NAME`, without a namespace for objects of the whole cluster. A value is `k8s\0` and a
//! `runtime.Unknown` in protobuf, or JSON for a custom resource. Encrypted values can't be read.

use crate::{
    base::{
        Bytes,
        encoding::{json::Json, wire::Fields},
    },
    etcd::server::{Request, RequestOp},
};

/// The kind and the name in a value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Object {
    pub kind: String,
    pub name: String,
}

impl Object {
    /// Returns `None` if the value isn't an object of Kubernetes.
    pub fn read(value: &[u8]) -> Option<Object> {
        let Some(unknown) = value.strip_prefix(b"k8s\0") else {
            let is_one = value.starts_with(b"{\"apiVersion\":") || value.starts_with(b"{\"kind\":");
            let json = is_one.then(|| Json::parse(value).ok())??;
            json.get("apiVersion")?;
            let name = json.get("metadata")?.get("name")?.text()?;
            return Object::new(json.get("kind")?.text()?.as_bytes(), name.as_bytes());
        };
        let metadata = field(field(unknown, 2)?, 1)?;
        Object::new(field(field(unknown, 1)?, 2)?, field(metadata, 1).unwrap_or_default())
    }

    /// Only takes words that are safe to show.
    fn new(kind: &[u8], name: &[u8]) -> Option<Object> {
        let word = |bytes: &[u8]| {
            let is_plain =
                bytes.len() <= 253 && bytes.iter().all(|it| it.is_ascii_graphic() && *it != b'`');
            is_plain.then(|| String::from_utf8_lossy(bytes).into_owned())
        };
        Some(Object { kind: word(kind)?, name: word(name)? })
    }
}

/// `ConfigMap/demo`, as kubectl names an object.
impl std::fmt::Display for Object {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}{}", self.kind, if self.name.is_empty() { "" } else { "/" }, self.name)
    }
}

fn field(message: &[u8], number: u32) -> Option<&[u8]> {
    Fields::new(message).map_while(Result::ok).find(|it| it.0 == number).map(|it| it.1.bytes())
}

/// Returns a value as it's best shown: an object's kind and name, and anything else as it is.
pub fn shown(value: &[u8]) -> std::borrow::Cow<'_, [u8]> {
    Object::read(value).map_or(value.into(), |object| object.to_string().into_bytes().into())
}

/// Returns a request that's only good for showing, because each object that it writes is replaced with `<Kind/name>`.
pub fn readable(request: &Request) -> Request {
    fn name(value: &mut Bytes) {
        Object::read(value).into_iter().for_each(|it| *value = format!("<{it}>").as_str().into());
    }
    let mut request = request.clone();
    if let Request::Put(put) = &mut request {
        name(&mut put.value);
    }
    if let Request::Txn(txn) = &mut request {
        let all = txn.success.iter_mut().chain(&mut txn.failure);
        all.filter_map(|op| pick!(op, RequestOp::Put(put) => &mut put.value)).for_each(name);
    }
    request
}

/// Returns the kind, the namespace and the name in a key. The namespace is empty for an object of the whole cluster.
pub fn place(key: &[u8]) -> Option<[&str; 3]> {
    let path = std::str::from_utf8(key).ok()?.strip_prefix("/registry/")?;
    let (first, rest) = path.split_once('/')?;
    // a kind outside the core begins with its group, and services have two kinds below one folder
    let has_two = first.contains('.') || first == "services";
    let rest = rest.split_once('/').filter(|_| has_two).map_or(rest, |(_, rest)| rest);
    let (namespace, name) = rest.split_once('/').unwrap_or(("", rest));
    Some([&path[..path.len() - rest.len() - 1], namespace, name])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_shows_its_kind_and_name() {
        let protobuf = b"k8s\0\x0a\x0f\x0a\x02v1\x12\x09ConfigMap\x12\x08\x0a\x06\x0a\x04demo";
        let json = br#"{"apiVersion":"a.io/v1","kind":"Cat","metadata":{"name":"tom"}}"#;
        assert_eq!([&*shown(protobuf), &*shown(json)], [&b"ConfigMap/demo"[..], b"Cat/tom"]);
        for other in [&protobuf[..25], &json[..40], b"k8s:enc:aescbc:v1:key:x", br#"{"kind":"x"}"#]
        {
            assert_eq!(&*shown(other), other);
        }
    }

    #[test]
    fn a_key_has_a_kind_a_namespace_and_a_name() {
        for (key, parts) in [
            ("/registry/pods/default/web", ["pods", "default", "web"]),
            ("/registry/namespaces/default", ["namespaces", "", "default"]),
            ("/registry/services/specs/default/web", ["services/specs", "default", "web"]),
            ("/registry/a.io/cats/home/tom", ["a.io/cats", "home", "tom"]),
            ("/registry/a.io/planets/mars", ["a.io/planets", "", "mars"]),
        ] {
            assert_eq!(place(key.as_bytes()), Some(parts));
        }
        assert_eq!([place(b"/registry/health"), place(b"pods/a/b")], [None; 2]);
    }
}
