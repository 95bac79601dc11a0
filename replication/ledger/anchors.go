package ledger

// Anchors returns what a member has recorded of its audit log, the oldest first. It leaves out
// earlier incarnations, whose log a restore may have shortened. It reads the history.
func (v View) Anchors(code NodeID) (all []AnchorBody) {
	v.eachCommand([]Act{Anchor, Renew, Activate}, func(_ Event, c Command) bool {
		if c.Subject != MemberSubject(code) {
			return true
		}
		if anchor, is := c.Body.(*AnchorBody); is {
			all = append(all, *anchor)
		} else {
			all = nil
		}
		return true
	})
	return all
}
