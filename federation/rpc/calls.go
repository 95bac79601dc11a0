package rpc

import "errors"

// A Name is that of a call in serasi.proto: service and method.
type Name string

// The calls between members.
const (
	LedgerPropose     Name = "Ledger/Propose"
	LedgerReadIndex   Name = "Ledger/ReadIndex"
	LedgerFetch       Name = "Ledger/Fetch"
	StatusPing        Name = "Status/Ping"
	KeeperKeep        Name = "Keeper/Keep"
	PacketsFetch      Name = "Packets/Fetch"
	CourierDeliver    Name = "Courier/Deliver"
	InquiriesTell     Name = "Inquiries/Tell" // only sent, never answered: see Client.Tell
	RelayCall         Name = "Relay/Call"
	CustodyWitness    Name = "Custody/Witness"
	TracingEvaluation Name = "Tracing/Evaluation"
	MonthsFetch       Name = "Months/Fetch"
	CircularsFetch    Name = "Circulars/Fetch"
	ReleasesFetch     Name = "Releases/Fetch"
)

const protoPackage = "serasi.federation.v1"

func (n Name) path() string { return "/" + protoPackage + "." + string(n) }

// A rule is one row of the table of calls. Sizes and costs are in bytes.
type rule struct {
	least      Standing // who may ask
	maxRequest int64    // all its messages together
	maxAnswer  int64
	cost       int64 // to the caller's budget
	// An essential call is answered whatever the budget, and costs only when it is refused. Its handler
	// limits what it stores: the ledger by the day, the backup peer by size, the courier by this same budget.
	essential bool
}

const (
	kiB = 1 << 10
	miB = 1 << 20
)

// calls is the table of all that one member can ask of another.
var calls = map[Name]rule{
	// The signed history of members is the proof by which a machine believes that it was replaced.
	LedgerFetch: {least: Former, maxRequest: kiB, maxAnswer: MaxMessage, cost: kiB, essential: true},

	// What a machine needs in order to be restored and to enter the ledger.
	LedgerPropose:   {least: Pending, maxRequest: MaxMessage, maxAnswer: MaxMessage, cost: kiB, essential: true},
	LedgerReadIndex: {least: Pending, maxRequest: kiB, maxAnswer: kiB, cost: kiB, essential: true},
	StatusPing:      {least: Pending, maxRequest: kiB, maxAnswer: kiB, cost: kiB, essential: true},
	KeeperKeep:      {least: Pending, maxRequest: MaxMessage, maxAnswer: MaxMessage, cost: kiB, essential: true},

	PacketsFetch:      {least: Current, maxRequest: kiB, maxAnswer: 1024 * miB, cost: kiB, essential: true},
	CourierDeliver:    {least: Current, maxRequest: 260 * kiB, maxAnswer: kiB, cost: kiB, essential: true},
	InquiriesTell:     {least: Current, maxRequest: 260 * kiB, maxAnswer: kiB, cost: kiB, essential: true},
	RelayCall:         {least: Current, maxRequest: 128 * miB, maxAnswer: 8 * miB, cost: kiB / 4},
	CustodyWitness:    {least: Current, maxRequest: kiB, maxAnswer: kiB, cost: 64 * kiB}, // it reads the whole ledger
	TracingEvaluation: {least: Current, maxRequest: kiB, maxAnswer: kiB, cost: kiB},
	MonthsFetch:       {least: Current, maxRequest: kiB, maxAnswer: miB, cost: kiB},
	CircularsFetch:    {least: Current, maxRequest: kiB, maxAnswer: 512 * kiB, cost: 4 * kiB},
	ReleasesFetch:     {least: Current, maxRequest: kiB, maxAnswer: 512 * kiB, cost: 16 * kiB},
}

// A Budget limits what each member can cost this node.
type Budget interface {
	// Affords reports whether the member has so many bytes left.
	Affords(member string, bytes int64) bool
	Charge(member string, bytes int64)
}

// charges reports whether a call that ended with err costs its caller. "Try again" costs nothing, or a
// member that does try again would never recover.
func (r rule) charges(err error) bool {
	refused := errors.Is(err, Invalid) || errors.Is(err, Forbidden) || errors.Is(err, NotFound)
	if r.essential {
		return refused
	}
	return !errors.Is(err, TooMany) && !errors.Is(err, Unavailable)
}
