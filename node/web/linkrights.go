package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
)

// routeActions lists the actions of which a visitor needs one to open a page. Visitors
// who may do none of them to any case see no link to it; see ui.WithLeads. Pages that are
// left out are for all who see a link to them.
var routeActions = map[string][]casework.Action{
	"GET /kasus":                      {casework.Find},
	"GET /kasus/baru":                 {casework.Register},
	"GET /loket":                      {casework.Register},
	"GET /loket/meja/{huruf}":         {casework.SetUp},
	"GET /kasus/{id}":                 {casework.ReadCase, casework.FollowUp},
	"GET /kasus/{id}/hunian":          {casework.ReadCase},
	"GET /kasus/{id}/privasi":         {casework.ReadCase, casework.KeepPrivacy},
	"GET /hunian":                     {casework.Find},
	"GET /penjangkauan/{trip}":        {access.Outreach},
	"GET /bengkel/baru":               {casework.AddToCase, access.Assist},
	"GET /direktori/lokasi/periksa":   {casework.SetUp},
	"GET /mitra/baru":                 {casework.SetUp},
	"GET /mitra/{mitra}":              {casework.Find, casework.SetUp},
	"GET /rujukan/{id}":               {casework.ReadCase, casework.PrepareAnswer},
	"GET /surat/{surat}":              {casework.ReadCase, casework.PrepareAnswer},
	"GET /privasi/insiden/{incident}": {casework.KeepPrivacy},
}

// opens reports whether a link to one of our pages is of use to the visitor.
func (v *visit) opens(href string) bool {
	path, _, _ := strings.Cut(href, "?")
	acts, known := routeActions[v.patternOf(path)]
	return !known || slices.ContainsFunc(acts, v.may)
}

// casePageActions says what pages of one case ask, by the end of their address.
var casePageActions = map[string]casework.Action{
	"rujuk":    casework.PrepareOffer,
	"akses":    casework.ReadAudit,
	"kode":     casework.WriteCase,
	"tugaskan": casework.Assign,
}

// opens reports whether the reader of f may open a page under it.
func (f caseFile) opens(href string) bool {
	act, known := casePageActions[href[strings.LastIndexByte(href, '/')+1:]]
	return !known || f.Can(act)
}

// patternOf is the route that a path would take, or "".
func (v *visit) patternOf(path string) string {
	_, pattern := v.mux.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}, Host: v.r.Host})
	return pattern
}
