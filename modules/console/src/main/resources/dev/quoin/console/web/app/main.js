// Each module registers its custom element, and the shell displays them.
import "./view/cluster/page.js";
import "./view/keys/page.js";
import "./view/holders/leases.js";
import "./view/holders/locks.js";
import "./view/holders/watches.js";
import "./view/users.js";
import "./view/login.js";
import "./view/shell.js";
