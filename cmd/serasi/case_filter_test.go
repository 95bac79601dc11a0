package main

import "serasi/node/domain"

var _ = addAsking(map[string]askingVerb{
	"case attributes": {domain.Find, ""},
	"case filter":     {domain.Find, "sex=P"},
	"case count":      {domain.Find, "by=sex"},
	"case export":     {domain.Export, "kasus.xlsx"},
})
