package fhir

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/api/apigateway"
)

// statementDate is when what the API can do last changed.
const statementDate = "2026-12-28"

// statement is the CapabilityStatement. It is drawn from the tables that the API works by.
func statement(us balai, base string, routes []apigateway.Route) object {
	var resources []object
	for _, kind := range kinds {
		resources = append(resources, capabilitiesOf(kind, routes))
	}
	return object{
		"resourceType":   "CapabilityStatement",
		"status":         "active",
		"date":           statementDate,
		"kind":           "instance",
		"software":       object{"name": "SERASI"},
		"implementation": object{"description": joined(" ", "Referrals to the balai", us.Name, bracketed("Organization/"+string(us.Code))), "url": base},
		"fhirVersion":    "4.0.1",
		"format":         []string{mediaType, "json"},
		"patchFormat":    []string{patchType},
		"rest": []object{{
			"mode": "server",
			"documentation": "A transaction is one referral of one person. A sender reads only its own. Without the person's consent, " +
				"and in a confidential case, the Task stays requested whatever the balai answered. No XML, history, batch or search across types. " +
				"A filter that is not listed here is refused, unless the search has Prefer: handling=lenient.",
			"security": object{"description": "Authorization: Bearer, with the token that the head of the balai gives to a partner. " +
				"That is also the client secret for OAuth client credentials at " + strings.TrimSuffix(base, "/fhir") + oauthPath + tokenPath},
			"interaction": []object{{"code": "transaction"}},
			"resource":    resources,
		}},
	}
}

// interactionCodes name the routes of a type of resource.
var interactionCodes = map[string]string{
	"GET /{id}": "read", "GET ": "search-type", "POST ": "create", "PUT /{id}": "update", "PATCH /{id}": "patch",
}

func capabilitiesOf(kind string, routes []apigateway.Route) object {
	var interactions, searches []object
	for _, r := range routes {
		rest, own := strings.CutPrefix(r.Path, "/"+kind)
		if code := interactionCodes[r.Method+" "+rest]; own && code != "" {
			interactions = append(interactions, object{"code": code})
		}
	}
	for _, p := range parameters {
		if slices.Contains(p.of, kind) && !strings.Contains(p.name, ".") { // a chain is no parameter of its own
			searches = append(searches, object{"name": p.name, "type": p.kind})
		}
	}
	out := object{"type": kind, "interaction": interactions, "versioning": "versioned", "readHistory": false, "updateCreate": false, "searchParam": searches}
	out["conditionalCreate"] = slices.Contains(bothRequests, kind)
	if own := slices.DeleteFunc(slices.Sorted(maps.Keys(includes)), func(s string) bool { return !strings.HasPrefix(s, kind+":") }); len(own) > 0 {
		out["searchInclude"] = own
	}
	return out
}
