package table

// One action on many cases.
var (
	Batches    = ofSomebody("batches", Node, 30, revokesNothing)                   // user/batch
	BatchItems = ofNobody("batch items", holds(Unnamed), searched, revokesNothing) // batch/position; they go with their batch
)
