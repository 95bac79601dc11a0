package table

// AidChanges says how the aid of a case was changed after it was entered. The id of a row is a running number.
var AidChanges = ofCase("aid changes", aboutThisBalai, aboutCase, revokesNothing)
