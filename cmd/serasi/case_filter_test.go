package main

import "serasi/node/casework"

var _ = addAsking(map[string]askingVerb{
	"case attributes": {casework.Find, ""},
	"case filter":     {casework.Find, "sex=P"},
	"case count":      {casework.Find, "by=sex"},
	"case export":     {casework.Export, "kasus.xlsx"},
})
