// Package upgrade distributes software releases to every member, once k federation officers have signed them.
//
//	manifest.go  the text that officers sign: version, commit and checksums
//	list.go      all such texts with their signatures, which every node keeps and none can forge
//	approvals.go which signatures count
//	service.go   how people sign, withdraw, hand in and look
//	shelf.go     the packages on this node's disk
//	travel.go    how list and packages go from member to member
//	night.go     when a balai that has chosen so installs a release with nobody present
//	deb.go       the program inside a package
//
// Nothing here installs anything: root does that, with serasi upgrade. All of it is public
// and comes again from the other members, so it lies in plain files and in no backup.
package upgrade
