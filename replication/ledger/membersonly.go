package ledger

// NewMembersOnly returns a ledger for trying commands about members without the handoff commands between them. Its
// rules see no handoff and no custody, although kv may have old ones. A rule therefore cannot refuse a command for
// something that a missing command has ended, such as a leave for a handoff that was withdrawn before it.
func NewMembersOnly(kv KV, verify Verify) *State { return New(membersOnly{kv}, verify) }

type membersOnly struct{ KV }

// dueKindAt is where the key of a deadline has the kind of its subject, after the kind of row and the time.
const dueKindAt = 1 + 8

// isMembersRow lists the rows that only commands about members and officers change, so that a new kind of row is hidden.
func isMembersRow(key []byte) bool {
	switch key[0] {
	case rowFederation, rowHead, rowMember, rowKey, rowEvent, rowDone, rowApproval, rowMotion, rowInvite, rowHost, rowVoid, rowTaken:
		return true
	case rowDue:
		return len(key) <= dueKindAt || SubjectKind(key[dueKindAt]) == OfMember
	}
	return false
}

func (m membersOnly) Get(key []byte) []byte {
	if !isMembersRow(key) {
		return nil
	}
	return m.KV.Get(key)
}

func (m membersOnly) Scan(prefix, from []byte, f func(key, value []byte) bool) {
	if len(prefix) > 0 && !isMembersRow(prefix) {
		return
	}
	m.KV.Scan(prefix, from, func(key, value []byte) bool { return !isMembersRow(key) || f(key, value) })
}

// ResumesBy reports whether m is suspended, and the suspension ends at the given time or earlier.
func (m Member) ResumesBy(t Time) bool { return m.Standing == Suspended && m.Until <= t }

// AnticipateResumes changes the members whose suspension is over at the given time, as the next log entry will. It
// writes no event, so it is only for a copy of the members.
func (s *State) AnticipateResumes(now Time) {
	for _, m := range s.Members() {
		if m.ResumesBy(now) {
			s.resume(&Event{Subject: MemberSubject(m.Code)}, m.Until)
		}
	}
}
