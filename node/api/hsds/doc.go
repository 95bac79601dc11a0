// Package hsds gives the directory of all balai as open data, in the Human Services Data
// Specification 3 of Open Referral.
//
// It stores nothing and reads no case: all comes from the profiles that balai publish to each other,
// and of those only the part that names nobody. The words of the standard end here. objects.go has
// them, catalogue.go makes them from profiles, and api.go and query.go answer HTTP.
package hsds
