package api_test

import "serasi/node/api"

// An addedRoom brings its own calls. Package client is generated from them, and TestEveryCall tries each.
type addedRoom struct {
	name      string
	calls     func() api.Calls
	everyCall func(*world, doer)
}

func (w *world) addedRooms() []addedRoom {
	return []addedRoom{
		{"outreach", func() api.Calls { return api.OutreachCalls(w.newOutreach()) }, everyOutreachCall},
		{"national", func() api.Calls { return api.NationalCalls(w.newNational()) }, everyNationalCall},
		{"tracing", func() api.Calls { return api.TracingCalls(w.newTracing()) }, everyTracingCall},
		{"wishes", func() api.Calls { return api.WishCalls(w.newWishes()) }, everyWishCall},
		{"apps", func() api.Calls { return api.AppCalls(w.newApps()) }, everyAppCall},
		{"releases", func() api.Calls { return api.ReleaseCalls(w.newReleases()) }, everyReleaseCall},
		{"circulars", func() api.Calls { return api.CircularCalls(w.newCirculars()) }, everyCircularCall},
		{"custody", func() api.Calls { return api.CustodyCalls(oneCustody{}) }, everyCustodyCall},
		{"certificate", func() api.Calls { return api.CertificateCalls(w.newCertificates()) }, everyCertificateCall},
		{"webhooks", func() api.Calls { return api.WebhookCalls(w.newWebhooks()) }, everyWebhookCall},
		{"keepers", func() api.Calls { return api.KeeperCalls(&keeping{}) }, everyKeeperCall},
	}
}
