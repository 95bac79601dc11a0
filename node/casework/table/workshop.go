package table

// The tables of the workshop, of courses and of sites.
const (
	WorkshopPromises Name = "workshop promises" // owner: NodeOwner; one row
	WorkOrders       Name = "work orders"       // owner: the order itself; id: the balai that ordered here
	PlacedOrders     Name = "placed orders"     // owner: NodeOwner; id: of an open order at another balai; its provision
	Courses          Name = "courses"           // owner: NodeOwner
	Enrolments       Name = "enrolments"        // owner: NodeOwner; id: course/provision; the case of that provision
	SiteChecks       Name = "site checks"       // owner: NodeOwner; the latest check of each site
)
