package feature

// StepChanges is the part of a row of table.Steps that says which fields of the case the step changed. It does not travel.
type StepChanges struct {
	Changes []string `json:"changes,omitempty"` // one line for each field, in Indonesian as all of the file
}
