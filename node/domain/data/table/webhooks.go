package table

// What the programs of partners are told without asking.
var (
	Webhooks      = ofNobody("webhooks")       // code of the partner
	PartnerEvents = ofNobody("partner events") // that code, and the place in its feed
)
