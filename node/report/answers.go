package report

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Service) Answers() room.Answers {
	return room.NothingFollows("a month is counted from the rows as they are, and again when one of them changes")
}
