package browser_test

var _ = addRows([]pageRow{
	{name: "entered in error", as: "worker", path: "/kasus/{case}/salah-input", says: "Entri mana yang salah?"},
})
