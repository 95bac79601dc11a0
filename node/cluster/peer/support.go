package peer

import "serasi/node/domain"

// Support says whether a member runs a release to which this node sends cases. Releases before 1.0 can show an entry
// without its confidentiality, and they misread a return or a cancellation. Release 1.0 takes this one for such a release.
type Support uint8

// The answers. A member that is switched off keeps the one that it had.
const (
	Supported    Support = iota // it runs 1.1 or later
	NeedsUpgrade                // it runs 1.0 or earlier
	NeverHeard                  // nothing here says which release it runs
)

// A SupportFunc returns the Support of a member. It does not wait, and may be called inside a transaction.
type SupportFunc func(domain.BalaiCode) Support

// Of calls r. With a nil r, every member is supported.
func (r SupportFunc) Of(member domain.BalaiCode) Support {
	if r == nil {
		return Supported
	}
	return r(member)
}

// Check returns nil for a supported member, and otherwise the reason why nothing of a case goes to it now.
func (r SupportFunc) Check(member domain.BalaiCode) error {
	switch r.Of(member) {
	case NeedsUpgrade:
		return domain.Conflict.Because("%s runs SERASI 1.0 or earlier, and must upgrade before referrals go on; phone its IT admin", member)
	case NeverHeard:
		return domain.Unavailable.Because("this server has not heard from %s yet; this is sent once it knows which release runs there", member)
	}
	return nil
}
