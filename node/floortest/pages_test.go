package floortest_test

import "slices"

// pageAreas lists the packages of pages under node/web, and what each may import beside the server,
// the shared parts, node/casework and node/access. No area imports another one.
var pageAreas = map[string][]string{
	"accounts":    {"node/caseload"},
	"apps":        {"node/partnerapp"},
	"assessments": {"node/caseload", "node/report"},
	"batches":     {"node/caseload", "node/internal/batch", "node/partner", "node/programme", "node/report", "node/workshop"},
	"casecare": {
		"node/caseload", "node/directory", "node/letter", "node/programme", "node/waits",
	},
	"casefile": {
		"node/caseload", "node/directory", "node/letter", "node/partner", "node/programme", "node/report", "node/waits",
	},
	"centres":   {"node/directory", "node/report", "node/request"},
	"circulars": {"node/circular"},
	"country":   {"node/national"},
	"custodies": {"node/membership"},
	"family":    {"node/caseload", "node/partner", "node/request"},
	"frontdesk": {
		"node/internal/batch", "node/internal/caselist",
		"node/caseload", "node/counter", "node/directory", "node/inbox", "node/partner", "node/report", "node/request",
		"node/waits", "node/web/voice",
	},
	"help":      {"node/district", "node/letter", "node/web/handbook"},
	"imports":   {"node/caseload", "node/exchange"},
	"replaced":  {},
	"keepers":   {"node/health"},
	"letters":   {"node/caseload", "node/letter", "node/partner", "node/programme", "node/waits"},
	"nodeadmin": {"node/health", "node/membership", "node/trust"},
	"notices":   {"node/tracing"},
	"onward":    {"node/letter", "node/wishes"},
	"partners": {
		"node/caseload", "node/directory", "node/district", "node/exchange", "node/partner", "node/request",
	},
	"privacy": {"node/caseload", "node/directory", "node/exchange", "node/partner", "node/wishes"},
	"referrals": {
		"node/caseload", "node/directory", "node/inbox", "node/letter", "node/partner", "node/report", "node/waits",
	},
	"reports": {"node/report"},
	"requests": {
		"node/caseload", "node/directory", "node/district", "node/inbox", "node/partner", "node/report", "node/request",
		"node/waits",
	},
	"today": {
		"node/caseload", "node/directory", "node/health", "node/letter", "node/report", "node/waits",
	},
	"trips":     {"node/outreach"},
	"webhooks":  {"node/partnerapp", "node/webhook"},
	"workshops": {"node/caseload", "node/directory", "node/workshop"},
}

// pageParts lists the same for the shared parts under node/web/internal.
var pageParts = map[string][]string{
	"careparts":     {"node/caseload", "node/letter", "node/programme", "node/workshop"},
	"caseparts":     {"node/caseload", "node/letter", "node/programme", "node/report"},
	"consentparts":  {"node/caseload", "node/partner"},
	"format":        {"node/directory", "node/report"},
	"formparts":     {"node/caseload"},
	"healthparts":   {"node/health", "node/membership"},
	"nextstep":      {"node/caseload", "node/directory", "node/waits"},
	"parts":         {"node/caseload", "node/letter", "node/report"},
	"paths":         {"node/letter", "node/waits"},
	"referralparts": {"node/directory", "node/district", "node/partner"},
	"requestparts":  {"node/directory", "node/inbox", "node/request"},
	"sliceutil":     {},
	"taskparts":     {"node/directory", "node/report", "node/waits"},
}

// withPages adds the web server, its areas and their shared parts to the allowed imports.
func withPages(allowed map[string][]string) map[string][]string {
	common := []string{"node/casework", "node/access", "node/web", "node/web/ui", "node/web/words"}
	for name := range pageParts {
		common = append(common, "node/web/internal/"+name)
	}
	for name, imports := range pageAreas {
		allowed["node/web/"+name] = slices.Concat(common, imports)
	}
	for name, imports := range pageParts {
		allowed["node/web/internal/"+name] = slices.Concat(common, imports)
	}
	allowed["node/web"] = []string{
		"node/access", "node/caseload", "node/casework", "node/directory", "node/exchange", "node/once", "node/report",
		"node/training", "node/trust", "node/waits", "node/web/handbook", "node/web/internal/format", "node/web/internal/paths",
		"node/web/internal/sliceutil", "node/web/ui", "node/web/words", "node/workshop",
	}
	allowed["node/web/voice"] = nil
	allowed["node/web/internal/webtest"] = []string{"*"}
	return allowed
}
