//! Certificates that others don't accept, with the errors of a real 3.5.16 that asks for certificates from peers and clients.
//!
//! Nothing is encrypted here: only the failure of a handshake is simulated. TLS checks a certificate when a connection opens, so a
//! client's open connections keep working. Real members keep theirs too, and only fail after a restart. Here their links break at once.

use crate::{
    base::MachineId,
    etcd::clientv3::channel::ChannelId,
    sim::{Body, Peer, World, trace::Network::HandshakeFailed},
};

/// The state of a member's or a client's certificate.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub enum Certificate {
    #[default]
    Valid,
    Expired,
    /// It was issued for another address. That only matters for members.
    WrongName,
    /// There's none. That's only possible for clients.
    Missing,
}

impl Certificate {
    /// All states with their names.
    pub(crate) const NAMED: [(&'static str, Certificate); 4] = [
        ("valid", Certificate::Valid),
        ("expired", Certificate::Expired),
        ("wrong-name", Certificate::WrongName),
        ("missing", Certificate::Missing),
    ];

    /// Returns the error that a member logs when it gets this certificate from the other end.
    fn rejection(self) -> Option<&'static str> {
        match self {
            Certificate::Valid => None,
            Certificate::Expired => Some(
                "tls: failed to verify certificate: x509: certificate has expired or is not yet valid",
            ),
            Certificate::WrongName => {
                Some("x509: certificate is valid for 10.9.9.9, not 127.0.0.1")
            }
            Certificate::Missing => Some("tls: client didn't provide a certificate"),
        }
    }
}

/// The error that a member logs when the other end rejects its certificate.
const REJECTED: &str = "remote error: tls: bad certificate";

impl World {
    /// Lets both ends of each link log that this member's certificate is no longer accepted.
    pub(crate) fn certificate_changed(&mut self, peer: Peer, certificate: Certificate) {
        let (Peer::Member(owner), Some(error)) = (peer, certificate.rejection()) else { return };
        let running: Vec<MachineId> = self.servers_by_machine().map(|(id, _)| id).collect();
        for other in
            running.iter().copied().filter(|other| *other != owner && running.contains(&owner))
        {
            self.trace(other, HandshakeFailed { from: peer, error });
            self.trace(owner, HandshakeFailed { from: Peer::Member(other), error: REJECTED });
        }
    }

    /// Refuses a client's connection if one of the two certificates is bad, and returns true then.
    pub(crate) fn refuses_handshake(
        &mut self,
        member: MachineId,
        id @ (client, command, via): ChannelId,
    ) -> bool {
        let (from, to) = (Peer::Client(client), Peer::Member(member));
        let theirs = self.network.certificate(from);
        let (logged, error) = match (self.network.certificate(to), theirs) {
            (Certificate::Expired, _) => (
                Some(REJECTED),
                "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid",
            ),
            (Certificate::WrongName, _) => (
                Some(REJECTED),
                "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate is valid for 10.9.9.9, not 127.0.0.1",
            ),
            (_, Certificate::Expired) => (
                theirs.rejection(),
                "error reading server preface: remote error: tls: expired certificate",
            ),
            (_, Certificate::Missing) => (
                theirs.rejection(),
                "error reading server preface: remote error: tls: certificate required",
            ),
            _ => return false,
        };
        self.trace(member, HandshakeFailed { from, error: logged.unwrap_or_default() });
        if let Some(channel) = self.client_or_new(client).channel(id) {
            channel.handshake_error = Some(error);
        }
        self.send(to, from, Body::Connected { command, via, incarnation: None });
        true
    }
}
