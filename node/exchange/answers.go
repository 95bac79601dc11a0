package exchange

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.NothingFollows("an import asks the gate and the use cases for each row, and an export reads the rows as they are")
}
