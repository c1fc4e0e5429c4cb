//! Alarms, after `etcdserver/api/v3alarm` and `applierV3backend.Alarm` of 3.5.16.
//!
//! An alarm is an entry in the log and a row in the database. So all members obey it from the same index on, however small their
//! own files are, and it lasts until a client disarms it.

use super::{Applier, chain::Links};
use crate::{
    base::{
        Bytes,
        encoding::message::{decode, encode},
    },
    etcd::{
        backend::{Backend, Bucket},
        server::{AlarmMember, AlarmRequest, AlarmResponse, EtcdServer, trace},
    },
};

/// The type of an alarm, with its number in `rpc.proto`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AlarmType {
    /// A member's database has reached the quota. Nothing can be added.
    NoSpace = 1,
    /// Two members have different keys. Nothing can be changed.
    Corrupt = 2,
}

impl AlarmType {
    /// Returns etcd's name for the type.
    pub fn name(self) -> &'static str {
        match self {
            AlarmType::NoSpace => "NOSPACE",
            AlarmType::Corrupt => "CORRUPT",
        }
    }
}

impl AlarmMember {
    /// Returns the alarm's type, if etcd knows it.
    pub(crate) fn alarm_type(&self) -> Option<AlarmType> {
        [AlarmType::NoSpace, AlarmType::Corrupt].into_iter().find(|it| *it as i32 == self.alarm)
    }
}

impl AlarmRequest {
    pub(crate) const ACTIVATE: i32 = 1;
    pub(crate) const DEACTIVATE: i32 = 2;
}

/// Returns the alarms in a database.
pub(crate) fn alarms(backend: &Backend) -> Vec<AlarmMember> {
    backend.rows(Bucket::Alarm).filter_map(|(key, _)| decode(key).ok()).collect()
}

/// Returns true if a database has an alarm of this type.
pub(crate) fn has_alarm(backend: &Backend, alarm: AlarmType) -> bool {
    alarms(backend).iter().any(|it| it.alarm == alarm as i32)
}

impl Applier<'_> {
    /// Lists, raises or clears alarms.
    pub(crate) fn alarm(&mut self, request: &AlarmRequest) -> AlarmResponse {
        let AlarmRequest { action, member_id: from, alarm } = *request;
        let (one, header) = (AlarmMember { member_id: from, alarm }, self.header());
        let mut same = alarms(self.store.backend());
        same.retain(|it| alarm == 0 || it.alarm == alarm);
        let (key, backend) = (Bytes::from(encode(&one)), self.store.backend_mut());
        let alarms = match (action, one.alarm_type()) {
            (AlarmRequest::ACTIVATE, Some(alarm)) => {
                if !same.contains(&one) {
                    backend.put(Bucket::Alarm, key, Bytes::new());
                }
                if same.is_empty() {
                    *self.links = Links::raised(alarm, self.release);
                    self.reasons.alarm.push(|| trace::Alarm::AlarmRaised { alarm, from });
                }
                vec![one]
            }
            (AlarmRequest::DEACTIVATE, Some(alarm)) if same.contains(&one) => {
                backend.delete(Bucket::Alarm, &key);
                if same.len() == 1 {
                    *self.links = Links::default();
                    self.reasons.alarm.push(|| trace::Alarm::AlarmDisarmed { alarm, from });
                }
                vec![one]
            }
            (0, _) => same,
            _ => Vec::new(),
        };
        if !self.release.obeys_one_alarm() {
            *self.links = Links::restored(self.store.backend());
        }
        AlarmResponse { header, alarms }
    }
}

impl EtcdServer {
    /// Returns the alarms, as of the last entry that this member has applied.
    pub(crate) fn alarms(&self) -> Vec<AlarmMember> {
        alarms(self.applied.store.backend())
    }

    /// Returns true if the member doesn't obey one of its alarms. A running 3.5 obeys only one of two, and a restarted one both.
    pub(crate) fn ignores_an_alarm(&self) -> bool {
        self.release.obeys_one_alarm()
            && self.applied.links.lack_one_of(self.applied.store.backend())
    }
}
