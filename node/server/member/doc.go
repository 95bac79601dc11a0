// Package member manages this balai's membership of the federation: creating its keys, joining, key rotation and
// revocation.
//
// A node has three keys. It signs commands and letters with its signing key, shows
// its TLS key to other nodes, and opens what they send with its sealing key, which
// package handoff keeps. The ledger says which keys are in force.
//
// Read the files in the order of the life of a key:
//
//	init.go        the node draws its keys, and founds a federation or asks to join one
//	admission.go   a member invites it and files its request; the newcomer waits
//	motions.go     officers admit it; later they may suspend or revoke it
//	council.go     who the officers are, for texts that they sign outside the ledger
//	runtime.go     the admitted node opens port, ledger and gossip
//	trust.go       each node trusts the keys in the ledger, and cuts off revoked ones
//	rotate.go      the node replaces a key
//	previouskey.go it ends its previous TLS key
//	reincarnate.go it returns from a backup, or with new keys after a revocation
//	repair.go      it checks its ledger, and rebuilds a damaged one
//	rejoin.go      it returns after it lost its raft files
//	renew.go       it tells the ledger that it has returned
//	replaced.go    its former machine learns of that, and stops
//	recover.go     one survivor goes on after most voters are lost
//	leave.go       the balai leaves
//
// Init, Join, ComeBack, Move, Rejoin and Recover work on a stopped node. A running node
// has one Member, which has a FederationRuntime once the officers have admitted it. The other
// files serve these two:
//
//	member.go, pending.go  the Member, and its ledger before the admission
//	propose.go             how a command gets into the ledger
//	address.go             where others dial this node
//	way.go                 whether they can, and carrying for those who cannot
//	statements.go          what each member states of itself, and all keep
//	spread.go              what members announce of circulars, releases and months
//	keys.go, void.go       whose key counts, and how officers void one
//	calls.go               which feature answers each call of another member
//	peers.go, gossip.go    calls between nodes, and what they tell each other unasked
//	backuppeers.go         calls to the backup peers, also of a machine that has no store yet
//	views.go, impact.go    members, history and the effect of a motion, for people
//	facts.go               what the health checks know of the federation
package member
