//! What differs between the releases of etcdctl and etcdutl.

differences! {
    /// cobra adds `completion` and a command for each shell. Only Debian's build of 3.5.16 has a cobra that does so.
    inherits_completion: before V3_5_36;
    /// `member promote` crashes with any `-w` but `simple`.
    crashes_on_promotion: before V3_5_36;
    /// A word in single quotes loses its end, in a transaction and in `watch -i`.
    cuts_quoted_words: before V3_5_36;
    /// `endpoint status -w fields` has the term twice.
    prints_term_twice: before V3_5_36;
    /// The client's warning about a failed attempt names the peer, and has the words of a newer gRPC.
    logs_peer: since V3_5_36;
    /// The warning also names the gRPC method.
    logs_method: since V3_6_17;
    /// etcdctl has `downgrade` and `completion`, and etcdutl has `hashkv` and `migrate`. Several commands have more flags.
    has_commands_of_3_6: since V3_6_17;
    /// etcdctl itself can restore and describe a snapshot. Later only etcdutl can.
    etcdctl_reads_files: before V3_6_17;
    /// `ETCDCTL_API` chooses between two clients.
    reads_api_variable: before V3_6_17;
    /// Output has storage versions, the quota, the state of a downgrade and the revision of a hash.
    prints_storage_version: since V3_6_17;
    /// `member add` says that it has added a learner, `defrag` how long it took, and `role get root` that root may do everything.
    prints_details: since V3_6_17;
    /// `-w fields` obeys `--hex`, and leaves out a revision of 0.
    prints_hex_fields: since V3_6_17;
    /// `del` waits 2 seconds before it deletes a range without `--range`.
    waits_before_delete: since V3_6_17;
    /// `endpoint status`, `endpoint hashkv` and `defrag` have a client for each endpoint.
    dials_each_endpoint: since V3_6_17;
    /// `--insecure-skip-tls-verify` turns TLS on.
    skip_verify_encrypts: since V3_6_17;
    /// An error on the stream of `snapshot save` keeps gRPC's prefix.
    prefixes_snapshot_errors: since V3_6_17;
    /// Usage is indented with tabs, and a mistake is printed twice.
    has_usage_of_3_5: before V3_6_17;
    /// etcdutl logs each time that it opens a database, and counts keys instead of rows.
    has_etcdutl_of_3_6: since V3_6_17;
    /// etcdctl has `options`, `get --stream` and `--auth-jwt-token`, and etcdutl has `--timeout`.
    has_commands_of_3_7: since V3_7_4;
    /// Usage has cobra's own format, with commands in groups and without the global flags.
    has_cobra_usage: since V3_7_4;
    /// Tables are drawn with lines instead of `+` and `-`, and long cells aren't wrapped.
    draws_boxes: since V3_7_4;
    /// Messages come from Google's protobuf library, which prints them in another way and has no trouble with a missing header.
    prints_new_messages: since V3_7_4;
    /// `txn` can compare leases. The releases before and after 3.6 crash.
    compares_leases: since V3_6_17, before V3_7_4;
}

impl Default for &'static super::Release {
    fn default() -> Self {
        &super::V3_5_16
    }
}
