package staffapi

import (
	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
)

// WebhookCalls returns the calls by which the head keeps the address at which a partner's program is called.
func WebhookCalls(service *webhook.Service) Calls {
	return func(a *API) { webhookRoutes(a.chapter("partners"), service) }
}

func webhookRoutes(r chapter, service *webhook.Service) {
	const right = partnerapp.Right
	r.get("/partners/{partner}/webhook", "getWebhook", right).does("Where the program of a partner is called, and how that goes",
		passID(service.Get))
	r.put("/partners/{partner}/webhook", "setWebhook", right, shownOnce).does(
		"Enter or change the address; the first gets a secret. It also ends a stop, and sends all that waits", passIDBody(service.SetAddress))
	r.delete("/partners/{partner}/webhook", "removeWebhook", right).does("Call it no more, and forget its secrets", passID(service.Remove))
	r.post("/partners/{partner}/webhook/secret", "renewWebhookSecret", right, shownOnce).does(
		"Replace the secret; the one before signs too for seven days", passID(service.NewSecret))
	r.get("/partners/{partner}/webhook/deliveries", "listWebhookDeliveries", right).does("The events and their tries, newest first",
		withParams(func(c call, q deliveriesQuery) (domain.Page[webhook.WebhookDelivery], error) {
			return service.Deliveries(c, c.by, c.code(), q.State, q.Cursor, q.Limit)
		}))
	r.post("/partners/{partner}/webhook/deliveries/{event}/again", "sendWebhookAgain", right).does("Send one event again, with the same id",
		noInput(func(c call) (webhook.Webhook, error) { return service.SendAgain(c, c.by, c.code(), c.param("event")) }))
}

type deliveriesQuery struct {
	State string `query:"state" enum:"waiting,delivered,failed"`
	Paging
}
