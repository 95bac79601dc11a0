package browser_test

var _ = addRows([]pageRow{
	{name: "a server that was not replaced", as: "head", path: "/server-lama", says: "Server ini tidak diganti"},
})
