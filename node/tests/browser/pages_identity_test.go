package browser_test

var _ = addRows([]pageRow{
	{name: "which balai", as: "head", path: "/direktori/nama", says: "Balai mana ini?"},
	{name: "open handoffs", as: "admin", path: "/antrean/rujukan", says: "Terlama dahulu"},
})
