package table

// What the programs of partners are told without asking.
var (
	Webhooks      = ofNobody("webhooks", "webhook.hookRow")        // code of the partner
	PartnerEvents = ofNobody("partner events", "webhook.eventRow") // that code, and the place in its feed
)
