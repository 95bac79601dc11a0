package directory

// Roll returns the balai on the ministry's list and the members. It is for the node's own work, and
// shows nobody anything by itself.
func (d *Directory) Roll() ([]Candidate, error) { return d.candidates() }
