package table

// The tables of the workshop and of courses.
const (
	WorkOrders     Name = "work orders"      // owner: the order itself; id: the same; what another balai ordered here
	WorkOrderIndex Name = "work order index" // owner: NodeOwner; id: of the order; from whom, and since when it is closed
	Courses        Name = "courses"          // owner: NodeOwner
	Enrolments     Name = "enrolments"       // owner: case; who takes part in a course
)
