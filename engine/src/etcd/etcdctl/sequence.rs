//! The commands that send several requests to the same endpoints, one after the other: `alarm disarm`, `auth enable` and
//! `user get --detail`.

use super::{parse::call::Call, print::printed::Stream, session::Session};
use crate::etcd::server::{auth::ROOT, *};

impl Session {
    /// Handles an answer if the command has a sequence of requests. Returns false for its last answer, and for other commands.
    pub(super) fn continues(&mut self, answer: &Result<&Response, String>) -> bool {
        let asked = self.sequence.pop_front();
        match (answer, &asked) {
            (Ok(Response::Alarm(listed)), None) if self.call.disarms => {
                let disarm = |it: &AlarmMember| AlarmRequest {
                    action: AlarmRequest::DEACTIVATE,
                    member_id: it.member_id,
                    alarm: it.alarm,
                };
                self.sequence.extend(listed.alarms.iter().map(|it| Request::Alarm(disarm(it))));
            }
            (Ok(Response::Alarm(cleared)), Some(_)) => {
                self.disarmed.extend_from_slice(&cleared.alarms)
            }
            // etcdctl creates the role and grants it, if that's all that is missing
            (Err(error), None) if *error == RpcError::RootRoleNotExist.to_string() => {
                self.sequence.extend([
                    Request::AuthRoleAdd(AuthRoleAddRequest { name: ROOT.into() }),
                    Request::AuthUserGrantRole(AuthUserGrantRoleRequest {
                        user: ROOT.into(),
                        role: ROOT.into(),
                    }),
                    self.call.request.clone(),
                ])
            }
            (Ok(Response::AuthUserGet(user)), None) if self.call.show.detail => {
                let name = pick!(&self.call.request, Request::AuthUserGet(get) => &*get.name)
                    .unwrap_or_default();
                self.printed.put(Stream::Out, format!("User: {name}\n"));
                self.sequence.extend(
                    user.roles.iter().map(|role| {
                        Request::AuthRoleGet(AuthRoleGetRequest { role: role.clone() })
                    }),
                );
            }
            (Ok(role), Some(get @ Request::AuthRoleGet(_))) => {
                self.printed.put(Stream::Out, "\n");
                self.printed
                    .show(Call { show: self.call.show, ..Call::new(get.clone()) }.print(role));
            }
            (Ok(_), _) => {}
            (Err(_), _) => self.sequence.clear(),
        }
        !self.sequence.is_empty()
    }
}
