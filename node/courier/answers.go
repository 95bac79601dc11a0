package courier

import "serasi/node/room"

// Answers say what follows here from each fact.
func (*Courier) Answers() room.Answers {
	return room.NothingFollows("it carries what other rooms say, and asks standing before each try")
}
