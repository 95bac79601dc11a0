package main

import (
	"serasi/node/platform/access"
)

var _ = addAsking(map[string]askingVerb{
	"trip list":     {access.Outreach, ""},
	"trip plan":     {access.Outreach, "--place Selo"},
	"trip change":   {access.Outreach, "{h}"},
	"trip people":   {access.Outreach, "{h}"},
	"trip meet":     {access.Outreach, "{h}"},
	"trip helped":   {access.Outreach, "{h} SRK-001"},
	"trip register": {access.Outreach, "{h} SRK-001"},
	"trip close":    {access.Outreach, "{h} --report selesai"},
})
