package table

// SavedLists holds filters of the case list. The id of a row is an account or "shared", a space, and the id of the list.
var SavedLists = ofNobody("saved lists", holds(Colleagues), revokesNothing)
