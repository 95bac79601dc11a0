package referral

// DocumentProgress counts the documents that follow the record of a transferred case.
type DocumentProgress struct {
	Total   int `json:"total"`
	Arrived int `json:"arrived" doc:"The destination has checked and stored them, or needs them no more"`
	Lost    int `json:"lost,omitempty" doc:"The sender no longer had them"`
}

// Pending is how many documents are still to come.
func (p DocumentProgress) Pending() int { return p.Total - p.Arrived - p.Lost }
