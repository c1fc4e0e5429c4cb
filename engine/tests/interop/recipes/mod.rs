//! Follows the recipes of the lessons and the reports on real servers, and checks what an operator would end up with. The
//! commands and flags come from the texts, and only their placeholders are filled in.
//!
//! The servers are 3.5, unless `ETCD_RECIPES` names a folder with another `etcd`, `etcdctl` and `etcdutl`. Texts with the same
//! commands share a run.

mod member;
mod recovery;
mod servers;
mod space;
mod text;
