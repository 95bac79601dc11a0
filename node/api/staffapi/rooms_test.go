package staffapi_test

import "serasi/node/api/staffapi"

// An addedRoom brings its own calls. Package client is generated from them, and TestEveryCall tries each.
type addedRoom struct {
	name      string
	calls     func(*world) staffapi.Calls
	everyCall func(*world, doer)
}

var addedRooms []addedRoom

// addRoom is for the file of a room: var _ = addRoom(...).
func addRoom(name string, calls func(*world) staffapi.Calls, everyCall func(*world, doer)) bool {
	addedRooms = append(addedRooms, addedRoom{name, calls, everyCall})
	return true
}
