package membership

import "serasi/node/domain"

// ErrCatchingUp replaces a refusal about a member while this node's ledger is known to be old.
var ErrCatchingUp = domain.Unavailable.Because("this node is still catching up with the ledger and does not know all members yet; try again later")
