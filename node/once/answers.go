package once

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Book) Answers() room.Answers {
	return room.NothingFollows("an answer that was given stays as it was given")
}
