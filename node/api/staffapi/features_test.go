package staffapi_test

import "serasi/node/api/staffapi"

// An addedFeature brings its own calls. Package client is generated from them, and TestEveryCall tries each.
type addedFeature struct {
	name      string
	calls     func(*world) staffapi.Calls
	everyCall func(*world, doer)
}

var addedFeatures []addedFeature

// addFeature is for the file of a feature: var _ = addFeature(...).
func addFeature(name string, calls func(*world) staffapi.Calls, everyCall func(*world, doer)) bool {
	addedFeatures = append(addedFeatures, addedFeature{name, calls, everyCall})
	return true
}
