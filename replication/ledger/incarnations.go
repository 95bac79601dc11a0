package ledger

// HadIncarnation reports whether a raft id is or ever was that of a member.
func (v View) HadIncarnation(id RaftID) bool { return v.r.Get(taken(takenRaft, id[:])) != nil }

// HolderOfCertificate returns the member that has or ever had a TLS certificate.
func (v View) HolderOfCertificate(certificate []byte) (NodeID, bool) {
	code := v.r.Get(tlsRow(certificate))
	return NodeID(code), code != nil
}
