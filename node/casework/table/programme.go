package table

// The tables of proposals for social programmes.
const (
	Proposals Name = "proposals" // owner: NodeOwner; id: its own; nothing of a person
	Nominees  Name = "nominees"  // owner: case; id: of the proposal that names the person
)
