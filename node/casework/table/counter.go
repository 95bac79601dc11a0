package table

// The tables of the counter, and of the figures that rooms count as things happen.
const (
	Tickets     Name = "tickets"      // owner: NodeOwner; id: day, desk and number; no name and no need
	Visitors    Name = "visitors"     // owner: a key of its own for each ticket; what the visitor said
	OpenTickets Name = "open tickets" // owner: NodeOwner; id: that of a ticket that has not ended
	DeskMonths  Name = "desk months"  // owner: NodeOwner; id: month and desk; sums that outlive the tickets
	MonthCounts Name = "month counts" // owner: NodeOwner; id: month; counts by the code of a figure
)
