package rpc

import "errors"

// A Name identifies a gRPC call of serasi.proto, in the form "Service/Method".
type Name string

// These are all the calls that one member of the federation can make to another.
const (
	LedgerPropose     Name = "Ledger/Propose"
	LedgerReadIndex   Name = "Ledger/ReadIndex"
	LedgerFetch       Name = "Ledger/Fetch"
	StatusPing        Name = "Status/Ping"
	KeeperKeep        Name = "Keeper/Keep"
	PacketsFetch      Name = "Packets/Fetch"
	CourierDeliver    Name = "Courier/Deliver"
	RelayCall         Name = "Relay/Call"
	CustodyWitness    Name = "Custody/Witness"
	TracingEvaluation Name = "Tracing/Evaluation"
	MonthsFetch       Name = "Months/Fetch"
	CircularsFetch    Name = "Circulars/Fetch"
	ReleasesFetch     Name = "Releases/Fetch"
)

const protoPackage = "serasi.federation.v1"

func (n Name) path() string { return "/" + protoPackage + "." + string(n) }

// A callPolicy says who may make a call, how large it may be, and what it costs the caller. Sizes and costs are in bytes.
type callPolicy struct {
	// least is the least trusted kind of caller that may make the call: a replaced, a not yet listed or a current machine.
	least      Standing
	maxRequest int64 // maxRequest limits the size of all request messages of one call together.
	maxAnswer  int64
	cost       int64 // cost is how much each call counts against the calling balai's rate limit.
	// An essential call is answered even if the caller has reached its rate limit, and counts against that limit only
	// when it is refused. So the handler of such a call must itself limit how much it stores for the caller.
	essential bool
}

const (
	kiB = 1 << 10
	miB = 1 << 20
)

// calls has the policy of every call between members. The server refuses to start with a handler that is missing here.
var calls = map[Name]callPolicy{
	// A balai's old machine, which a restored one has replaced, may still fetch the ledger's signed events, because
	// they prove to it that it must stop.
	LedgerFetch: {least: Former, maxRequest: kiB, maxAnswer: MaxMessage, cost: kiB, essential: true},

	// A machine that is being restored is not in the ledger yet. It needs these calls to fetch its backup and to enter the ledger.
	LedgerPropose:   {least: Pending, maxRequest: MaxMessage, maxAnswer: MaxMessage, cost: kiB, essential: true},
	LedgerReadIndex: {least: Pending, maxRequest: kiB, maxAnswer: kiB, cost: kiB, essential: true},
	StatusPing:      {least: Pending, maxRequest: kiB, maxAnswer: kiB, cost: kiB, essential: true},
	KeeperKeep:      {least: Pending, maxRequest: MaxMessage, maxAnswer: MaxMessage, cost: kiB, essential: true},

	// Only the machine that the ledger lists for a balai may make the remaining calls. CustodyWitness counts most
	// against the caller's rate limit, because answering it reads the whole ledger.
	PacketsFetch:      {least: Current, maxRequest: kiB, maxAnswer: 1024 * miB, cost: kiB, essential: true},
	CourierDeliver:    {least: Current, maxRequest: 260 * kiB, maxAnswer: kiB, cost: kiB, essential: true},
	RelayCall:         {least: Current, maxRequest: 128 * miB, maxAnswer: 8 * miB, cost: kiB / 4},
	CustodyWitness:    {least: Current, maxRequest: kiB, maxAnswer: kiB, cost: 64 * kiB},
	TracingEvaluation: {least: Current, maxRequest: kiB, maxAnswer: kiB, cost: kiB},
	MonthsFetch:       {least: Current, maxRequest: kiB, maxAnswer: miB, cost: kiB},
	CircularsFetch:    {least: Current, maxRequest: kiB, maxAnswer: 512 * kiB, cost: 4 * kiB},
	ReleasesFetch:     {least: Current, maxRequest: kiB, maxAnswer: 512 * kiB, cost: 16 * kiB},
}

// A Budget limits how much work each member can cause this node through its calls, measured in bytes.
type Budget interface {
	// Affords reports whether the member may still cause this many bytes of work before it reaches its rate limit.
	Affords(member string, bytes int64) bool
	Charge(member string, bytes int64)
}

// charges reports whether a call that ended with err counts against the caller's rate limit. An answer that tells
// the caller to try again later is free, because otherwise the retries would keep it at the limit for ever.
func (r callPolicy) charges(err error) bool {
	refused := errors.Is(err, Invalid) || errors.Is(err, Forbidden) || errors.Is(err, NotFound)
	if r.essential {
		return refused
	}
	return !errors.Is(err, TooMany) && !errors.Is(err, Unavailable)
}
