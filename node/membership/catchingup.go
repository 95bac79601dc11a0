package membership

import "serasi/node/casework"

// ErrCatchingUp replaces a refusal about a member while this node's ledger is known to be old.
var ErrCatchingUp = casework.Unavailable.Because("this node is still catching up with the ledger and does not know all members yet; try again later")
